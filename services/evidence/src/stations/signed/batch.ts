import type { KeyObject } from 'node:crypto'
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { encodeBody, encodeReading, hashReading, type Reading } from './reading.ts'
import { isSigned, signBytes } from './signature.ts'

/** Consecutive readings of one device under one signature, which is that of the last. */
export interface Batch {
  device: Hex
  /** Hash of the reading before the first; 0 if there is none. */
  previous: Hex
  readings: readonly Reading[]
  /** P-256, r and s. */
  signature: Hex
}

/** Who signs for a device. Only readings that the device signed itself count as those of a signed device. */
export const SIGNERS = ['device', 'gateway', 'importer'] as const

/** The last accepted reading of a device. */
export interface Head {
  sequence: number
  hash: Hex
  at: number
}

export const START: Head = { sequence: 0, hash: `0x${'00'.repeat(32)}`, at: 0 }
export const MAX_READINGS = 1_000
/** How far a device's clock may be ahead. */
export const MAX_AHEAD_SECONDS = 600

export function signBatch(
  { device, head, readings }: { device: Hex; head: Head; readings: readonly Reading[] },
  key: KeyObject,
): Batch {
  return { device, previous: head.hash, readings, signature: signBytes(link(device, head, readings).signed, key) }
}

/** The hashes of readings that follow each other, and the bytes of the last, which are signed. */
function link(device: Hex, head: Head, readings: readonly Reading[]): { heads: Head[]; signed: Uint8Array } {
  const heads: Head[] = []
  let signed: Uint8Array = new Uint8Array()
  for (const reading of readings) {
    const body = encodeBody(reading)
    const origin = { device, previous: (heads.at(-1) ?? head).hash }
    signed = encodeReading(origin, body)
    heads.push({ sequence: reading.sequence, at: reading.at, hash: hashReading(origin, body) })
  }
  return { heads, signed }
}

/**
 * INV-DEV-1: checks that these are the next readings of the device.
 * @param key of whoever signs for the device: 64 bytes
 * @returns the head after each reading
 * @throws NexusError `oversized`, `replayed`, `reordered`, `forked`, `wrong-unit`, `forged`, or `future`, which can be tried again
 */
export function verifyBatch(batch: Batch, { key, head, now }: { key: Hex; head: Head; now: number }): Head[] {
  const { device, readings } = batch
  const [first] = readings
  const last = readings.at(-1)
  if (first === undefined || last === undefined || readings.length > MAX_READINGS)
    throw verificationError('oversized', `${readings.length} readings in one batch: expected 1 to ${MAX_READINGS}`, {
      device,
    })
  if (first.sequence <= head.sequence)
    throw verificationError(
      'replayed',
      `reading ${first.sequence} was already accepted: the next one is ${head.sequence + 1}`,
      { device, sequence: first.sequence, next: head.sequence + 1 },
    )
  readings.forEach((reading, i) => {
    requireNext(reading, readings[i - 1] ?? head, device)
  })
  const { heads, signed } = link(device, head, readings)
  if (batch.previous !== head.hash)
    throw verificationError(
      'forked',
      `reading ${first.sequence} follows another reading ${head.sequence} than the accepted one`,
      { device, sequence: first.sequence, expected: head.hash, found: batch.previous },
    )
  if (!isSigned(signed, batch.signature, key))
    throw verificationError(
      'forged',
      `the signature of readings ${first.sequence} to ${last.sequence} is not valid for the key of ${device}`,
      { device, sequence: first.sequence },
    )
  if (last.at > now + MAX_AHEAD_SECONDS)
    throw tryAgainError(
      'future',
      `reading ${last.sequence} is of ${formatUtcSeconds(last.at)}, which is still to come: check the device's clock`,
      { device, sequence: last.sequence, at: last.at, now },
    )
  return heads
}

function requireNext({ sequence, at }: Reading, before: Pick<Head, 'sequence' | 'at'>, device: Hex): void {
  if (sequence !== before.sequence + 1)
    throw verificationError('reordered', `reading ${sequence} follows reading ${before.sequence}: expected no gap`, {
      device,
      sequence,
      next: before.sequence + 1,
    })
  if (at < before.at)
    throw verificationError(
      'reordered',
      `reading ${sequence} is older than reading ${before.sequence}: expected ${formatUtcSeconds(before.at)} or later`,
      { device, sequence, at, before: before.at },
    )
}
