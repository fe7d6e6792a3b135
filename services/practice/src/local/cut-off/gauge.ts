import { generateKeyPairSync } from 'node:crypto'
import { START, signBatch } from '@nexus/evidence/stations/signed/batch'
import { METRICS } from '@nexus/evidence/stations/signed/reading'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { keccak256 } from 'viem'

/** A gauge with its own key. */
export function simulateGauge(metric: 'level' | 'rain' = 'level') {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const key = publicKeyOf(privateKey)
  const id = keccak256(key)
  return {
    device: { id, key },
    /** Signs one reading an hour, up to `endMs`. @returns the batch as a file has it */
    measure(values: readonly (string | null)[], endMs: number): string {
      const readings = values.map((value, index) => ({
        sequence: index + 1,
        at: Math.floor(endMs / 1_000) - (values.length - 1 - index) * 3_600,
        metric,
        value,
        unit: METRICS[metric].unit,
      }))
      return JSON.stringify(signBatch({ device: id, head: START, readings }, privateKey))
    },
  }
}
