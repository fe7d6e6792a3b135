/** Checks the signed readings on which a cell may release by itself: standards/reading.md. */
import { encodeBody, hashReading } from '@nexus/evidence/stations/signed/reading'
import type { Hex } from '@nexus/kit/canonical'
import { scaleDecimal } from '@nexus/kit/decimal'
import { NexusError } from '@nexus/kit/errors'
import { HOUR_MS } from '@nexus/kit/time'
import { p256 } from '@noble/curves/nist.js'
import { hexToBytes } from '@noble/hashes/utils.js'
import type { CashList, GaugeBatch } from '../../formats/cash/documents.ts'

const DECIMALS = 9

const chainHash = ({ device, previous, readings }: GaugeBatch, count = readings.length): Hex =>
  readings.slice(0, count).reduce((hash, one) => hashReading({ device, previous: hash }, encodeBody(one)), previous)

function isSigned(batch: GaugeBatch, key: Hex): boolean {
  try {
    const digest = hexToBytes(chainHash(batch).slice(2))
    const signature = hexToBytes(batch.signature.slice(2))
    return p256.verify(signature, digest, hexToBytes(`04${key.slice(2)}`), { prehash: false, lowS: false })
  } catch (error) {
    if (error instanceof NexusError) return false // a reading that no device can sign
    throw error
  }
}

/**
 * Finds the gauges that reach the threshold in the hours before `at`: a level once, or rain in sum. Readings from before the list's first
 * day never count, whatever the phone's clock says.
 * @returns for each such gauge the batches that prove it, without the readings before those that count
 */
export function highGauges({ local, from }: CashList, batches: readonly GaugeBatch[], at: number): GaugeBatch[][] {
  if (!local) return []
  const threshold = scaleDecimal(local.atLeast, DECIMALS)
  const since = Math.max(Date.parse(from), at - local.hours * HOUR_MS)
  return local.gauges.flatMap(({ id, key }) => {
    const counted = new Set<number>()
    const proof: GaugeBatch[] = []
    let sum = 0n
    for (const batch of batches.filter(one => one.device === id && isSigned(one, key))) {
      let first: number | undefined
      for (const [index, reading] of [...batch.readings.entries()].reverse()) {
        const isRecent = reading.at * 1_000 > since && reading.at * 1_000 <= at
        if (reading.metric !== local.metric || reading.value === null || !isRecent) continue
        if (counted.has(reading.sequence)) continue
        counted.add(reading.sequence)
        const value = scaleDecimal(reading.value, DECIMALS)
        sum = local.metric === 'rain' ? sum + value : value
        if (sum >= threshold) return [[...proof, startingAt(batch, index)]]
        if (local.metric === 'rain' && value > 0n) first = index
      }
      if (first !== undefined) proof.push(startingAt(batch, first))
    }
    return []
  })
}

const startingAt = (batch: GaugeBatch, index: number): GaugeBatch => ({
  ...batch,
  previous: chainHash(batch, index),
  readings: batch.readings.slice(index),
})
