import { verificationError } from '@nexus/kit/errors'
import { isBatch, type SignedBatch, type Station } from '../../../../../oracles/sources/stations/records.ts'
import { devicesIn, firstOf, hashAt, isNear, lastOf, type RecordsWindow, verifyNext } from './history.ts'

/** As `standards/station-records.md` says. All operators must judge a proof in the same way. */
const FORK_MARGIN_SECONDS = 3_600

/** Two batches that no single history can hold, both signed by the device. */
export type Fork = readonly [SignedBatch, SignedBatch]

/** A station that is left out of a window, with the proof. Parsers see a station without readings. */
export interface ForkedStation extends Station {
  batches: readonly []
  fork: Fork
}

export const leftOut = (station: Station, fork: Fork): ForkedStation => ({ ...station, batches: [], fork })

/** @throws NexusError `bad-records` */
export function forkOf(station: Station): Fork | undefined {
  const fork: unknown = 'fork' in station ? station.fork : undefined
  if (fork === undefined) return undefined
  const [one, other, ...more] = Array.isArray(fork) ? (fork as unknown[]) : []
  if (isBatch(one) && isBatch(other) && more.length === 0 && station.batches.length === 0) return [one, other]
  throw verificationError('bad-records', `the fork of station ${station.site} must be two batches, and its only ones`, {
    site: station.site,
  })
}

/** Each hash covers all readings before it, so two batches belong to one history if they agree on the last reading that both know. */
export function contradict(one: SignedBatch, other: SignedBatch): boolean {
  const last = Math.min(lastOf(one), lastOf(other))
  const isCommon = last >= Math.max(firstOf(one), firstOf(other)) - 1
  return isCommon && hashAt(one, last) !== hashAt(other, last)
}

/**
 * INV-DEV-11: checks the proof for which a station is left out.
 * @throws NexusError, exit 3: `bad-records`, `no-fork`, and as `verifyNext`
 */
export function verifyFork(station: Station, window: RecordsWindow): void {
  const fork = forkOf(station)
  if (fork === undefined) return
  const [one, other] = fork
  for (const batch of fork) verifyNext(station, batch)
  const isOfWindow =
    devicesIn(station, window).includes(one.device) && fork.some(batch => isNear(batch, window, FORK_MARGIN_SECONDS))
  if (one.device !== other.device || !isOfWindow || !contradict(one, other))
    throw verificationError(
      'no-fork',
      `station ${station.site} is left out without proof: expected two histories that one of its loggers signed for this window`,
      { site: station.site },
    )
}
