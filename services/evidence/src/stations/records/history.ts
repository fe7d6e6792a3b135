import type { Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import {
  readRecords,
  type SignedBatch,
  type SignedReading,
  type Station,
  type StationRecords,
} from '../../../../../oracles/sources/stations/records.ts'
import { type Batch, type Head, verifyBatch } from '../signed/batch.ts'
import { encodeBody, hashReading, METRICS, type Reading } from '../signed/reading.ts'

/** Unix seconds, two midnights. */
export interface RecordsWindow {
  from: number
  to: number
}

/** With a longer pause between two readings a day is missing, so readings farther from the window change none of its values. */
const MARGIN_SECONDS = 5_400

/** Their form only. @throws NexusError `bad-records` */
export function parseRecords(bytes: Uint8Array): StationRecords {
  try {
    return readRecords(bytes)
  } catch (error) {
    throw verificationError('bad-records', error instanceof Error ? error.message : String(error))
  }
}

export const firstOf = ({ readings }: SignedBatch): number => readings[0]?.sequence ?? 0
export const lastOf = ({ readings }: SignedBatch): number => readings.at(-1)?.sequence ?? 0

/** The loggers that were in service at some time of the window. */
export function devicesIn({ loggers }: Pick<Station, 'loggers'>, { from, to }: RecordsWindow): Hex[] {
  const serving = loggers.filter(({ at, id }, i) => at <= to && (loggers[i + 1]?.at ?? to) >= from && BigInt(id) !== 0n)
  return [...new Set(serving.map(({ id }) => id))]
}

/** Whether a batch can matter to a day of the window. */
export const isNear = (
  { readings }: SignedBatch,
  { from, to }: RecordsWindow,
  marginSeconds = MARGIN_SECONDS,
): boolean => readings.some(({ at }) => at >= from - marginSeconds && at <= to + marginSeconds)

/**
 * Checks one batch, which follows `head`. The first can begin anywhere in the history of its device: the signature covers the hash before it.
 * @returns the head after it
 */
export function verifyNext({ site, keys }: Pick<Station, 'site' | 'keys'>, batch: SignedBatch, head?: Head): Head {
  const { device, previous, readings } = batch
  const key = keys.find(one => one.device === device)?.key
  if (key === undefined)
    throw verificationError('foreign-device', `device ${device} was never installed at station ${site}`, {
      site,
      device,
    })
  const before = head ?? { sequence: firstOf(batch) - 1, hash: previous, at: 0 }
  const checked: Batch = { ...batch, readings: readings.map(toReading) }
  // readings were not in the future when they were received; nobody can check that later
  const last = verifyBatch(checked, { key, head: before, now: Number.MAX_SAFE_INTEGER }).at(-1)
  return last ?? before
}

/** The hash of a reading according to a batch: one of its own, or the one before its first. */
export const hashAt = ({ device, previous, readings }: SignedBatch, sequence: number): Hex =>
  readings
    .filter(reading => reading.sequence <= sequence)
    .reduce((before, reading) => hashReading({ device, previous: before }, encodeBody(toReading(reading))), previous)

function toReading(reading: SignedReading): Reading {
  const { metric, sequence } = reading
  if (isMetric(metric)) return { ...reading, metric }
  throw verificationError('bad-reading', `reading ${sequence} has an unknown metric: "${metric}"`, { sequence, metric })
}

const isMetric = (name: string): name is Reading['metric'] => Object.hasOwn(METRICS, name)
