/** The report of an operator on the covers that it measures. The node's page and `nexus operator status` render it. */
import type { Hex } from '@nexus/kit/canonical'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import type { SoldWindow } from './cover.ts'
import { evidenceDeadlineOf } from './late-evidence.ts'

/** Where a relayer serves the report. */
export const MEASURING_PATH = '/covers'

/** Times are unix seconds, by the chain's clock. */
export type Measurement =
  /** `at` is the end of its next window. */
  | { kind: 'running'; at: number }
  /** A window has ended, and its evidence is due by `at`. */
  | { kind: 'waiting'; at: number }
  /** Evidence was due by `at`. */
  | { kind: 'overdue'; at: number }
  | { kind: 'measured' }
  /** No more evidence can count. */
  | { kind: 'ended' }

export interface MeasuredCover {
  coverId: string
  /** From the offer's document, so it is a stranger's text. Null if none was read. */
  name: string | null
  /** Of all holders, with its token. */
  sumInsured: string
  measurement: Measurement
}

export interface MeasuringReport {
  /** The time of the block that was read. */
  readAt: number
  /** The open covers that the operator measures. */
  coverCount: number
  overdueCount: number
  /** The first of them: the overdue ones, and then the largest. */
  covers: MeasuredCover[]
  /** The sums insured of all of them, for each token. `assets` are base units. */
  atRisk: { asset: Hex; assets: string; amount: string }[]
  /** Open covers that the operator does not measure, and those of the earlier books. */
  otherCount: number
  /** `at` is by the operator's own clock. Null if it has signed nothing. */
  lastSignature: { at: number; aepId: Hex } | null
  /** Why covers may be missing. */
  doubts: string[]
}

/**
 * How far the measurement of one cover is. A source's delay excuses evidence, but the wait for a missing value does not.
 * @param windows those of the cover
 * @param delays by feed, the seconds that its sources take after a window
 */
export function judgeMeasurement(
  windows: readonly SoldWindow[],
  now: number,
  delays: ReadonlyMap<Hex, number>,
): Measurement {
  const needed = windows.filter(({ isStandby }) => !isStandby)
  const deadlines = needed.flatMap(window =>
    window.waitsSince === undefined ? [] : evidenceDeadlineOf(window, window.waitsSince, delays.get(window.feedId)),
  )
  if (deadlines.length > 0) {
    const at = Math.min(...deadlines)
    return { kind: now < at ? 'waiting' : 'overdue', at }
  }
  const ends = needed.map(({ to }) => to).filter(to => now < to)
  if (ends.length > 0) return { kind: 'running', at: Math.min(...ends) }
  return { kind: needed.some(({ expiresAt }) => now >= expiresAt) ? 'ended' : 'measured' }
}

export function measurementText(measurement: Measurement, now: number): string {
  switch (measurement.kind) {
    case 'running':
      return `its period ends at ${formatUtcSeconds(measurement.at)}`
    case 'waiting':
      return `its evidence is due by ${formatUtcSeconds(measurement.at)}`
    case 'overdue':
      return `its evidence is overdue by ${durationText(now - measurement.at)}`
    case 'measured':
      return 'measured, and not settled yet'
    case 'ended':
      return 'its time for evidence has ended'
  }
}

export const atRiskText = ({ atRisk }: MeasuringReport): string =>
  atRisk.map(({ amount }) => amount).join(' and ') || 'nothing'

export const lastSignatureText = ({ lastSignature }: MeasuringReport): string =>
  lastSignature ? `${formatUtcSeconds(lastSignature.at)}, evidence ${lastSignature.aepId}` : 'none yet'

/** Says what the list of covers leaves out. */
export function listOmissions({ coverCount, covers, otherCount, doubts }: MeasuringReport): string[] {
  return [
    ...(coverCount > covers.length ? [`and ${coverCount - covers.length} more`] : []),
    ...(otherCount > 0 ? [`open covers that are not measured here, or are of earlier contracts: ${otherCount}`] : []),
    ...doubts.map(doubt => `covers may be missing: ${doubt}`),
  ]
}
