import type { Hex } from '@nexus/kit/canonical'
import { durationText } from '@nexus/kit/time'
import { createAlarmGroup } from '../alarms/group.ts'
import type { Log } from '../service/log.ts'
import type { SoldWindow } from './cover.ts'

/** Field stations report within three days. The shortest reporting deadline is 30. */
export const LATE_EVIDENCE_SECONDS = 4 * 86_400
/** For operators to measure and sign once the data are there. */
const SIGNING_SECONDS = 86_400
/** However long a feed says that its source takes, the alarm comes while evidence can still count. */
const LAST_CALL_SECONDS = 14 * 86_400

export interface LateEvidence {
  coverId: string
  waitedSeconds: number
}

/** The largest sum insured first. Covers of the earlier books come before all: no stranger can sell one. */
export const byImportance = (a: SoldWindow, b: SoldWindow): number =>
  Number(a.pool !== undefined) - Number(b.pool !== undefined) || Number(b.soldAssets - a.soldAssets)

/** When a window that waits should have its evidence. @param waitSeconds what its sources take after a window */
export function evidenceDeadlineOf({ to, expiresAt }: SoldWindow, waitsSince: number, waitSeconds = 0): number {
  // A fallback or a replacement begins to wait long after its window.
  const dueAt = Math.min(Math.min(to, waitsSince) + waitSeconds + SIGNING_SECONDS, expiresAt - LAST_CALL_SECONDS)
  return Math.max(dueAt, waitsSince + SIGNING_SECONDS)
}

/**
 * The covers that have waited too long for evidence, the most important first.
 * @param assets the tokens that matter; anyone can sell covers in a token of their own
 * @param waits by feed, the seconds that its sources take after a window
 */
export function lateEvidence(
  sold: readonly SoldWindow[],
  now: number,
  assets?: readonly Hex[],
  waits?: ReadonlyMap<Hex, number>,
): LateEvidence[] {
  const late = sold
    .filter(({ pool }) => !pool || !assets || assets.includes(pool.asset))
    .filter(({ waitsSince = now }) => now - waitsSince >= LATE_EVIDENCE_SECONDS)
    .filter(window => now >= evidenceDeadlineOf(window, window.waitsSince ?? now, waits?.get(window.feedId)))
    .sort(byImportance)
  // A basket has waited as long as its latest part.
  return [...Map.groupBy(late, ({ coverId }) => coverId)].map(([coverId, parts]) => ({
    coverId,
    waitedSeconds: Math.max(...parts.map(({ waitsSince = now }) => now - waitsSince)),
  }))
}

export const lateText = ({ coverId, waitedSeconds }: LateEvidence): string =>
  `cover ${coverId} has waited for evidence for ${durationText(waitedSeconds)}`

/** Keeps one alarm for each late cover. */
export function watchLateEvidence(log?: Log): { raise(late: readonly LateEvidence[]): void } {
  const setAlarms = createAlarmGroup('evidence-late', log)
  return {
    raise: late =>
      setAlarms(
        late.map(one => ({
          subject: one.coverId,
          message: `${lateText(one)}. Without it, the holders get no payout`,
        })),
      ),
  }
}
