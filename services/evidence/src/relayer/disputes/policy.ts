/** What an honest operator does about lies. It needs no chain. */
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import { windowKey } from '@nexus/runtime/unpaid/events'
import type { Contradiction } from './ledger.ts'
import type { WatchedAnchor } from './standing.ts'

/** An anchor that this operator's data contradict, and that nobody has ruled on. */
export type Lie = WatchedAnchor & { reason: string }
type Facts = Pick<Lie, 'feedId' | 'from' | 'to' | 'configVersion' | 'state' | 'finalAt' | 'isBrief'>

export interface Rules {
  /** By the chain's clock. */
  now: number
  challengeSeconds: number
  /** Whether a dispute holds its whole window, and an operator can hold its committee. Not so in earlier registries. */
  hasHolds: boolean
}

/** The first half of a challenge window is for sources to catch up and for people to help. The second is for getting a transaction in. */
export const isUrgent = ({ finalAt }: Pick<Lie, 'finalAt'>, { now, challengeSeconds }: Rules): boolean =>
  finalAt - now <= challengeSeconds / 2

/**
 * Whether a contradiction is worth a bond now. A revision, or another setting, can explain some: those must put a cover at stake.
 * @param covers the sold covers of the anchor's window, without those that pay the same on our own value
 * @param findingHeldUntil the end of the hearings' hold on the anchor's committee, if it is the only one
 */
export function isLie(
  anchor: Pick<Lie, 'finalAt' | 'eql' | 'provisional' | 'state'>,
  { verdict, eql = 0 }: Pick<Contradiction, 'verdict' | 'eql'>,
  covers: readonly Pick<SoldWindow, 'accepts'>[],
  rules: Rules,
  findingHeldUntil?: number,
): boolean {
  if (verdict === 'false') return true
  // A dispute or a hold moves `finalAt` away. The doubt stays, and now needs a ruling.
  // Not so under the hearings' hold: their finding is about another pack, and may void this one at no cost.
  const isContested =
    anchor.state === 'disputed' || anchor.finalAt - (findingHeldUntil ?? rules.now) > rules.challengeSeconds
  if (verdict === 'suspected') return isUrgent(anchor, rules)
  if (verdict === 'filled' || !(isContested || isUrgent(anchor, rules))) return false
  return isAtStake(anchor, covers, eql)
}

/**
 * INV-REL-19: whether a revision of a repeating feed's API excuses a contradiction. It never does in a window with a sold cover.
 * @param sold all sold covers of the anchor's window. Null if they cannot be read: the excuse then ends with the last quarter of the
 * challenge window, because one may be sold
 */
export function isExcused(
  { finalAt, state }: Pick<Lie, 'finalAt' | 'state'>,
  { drift, isPackShown }: Pick<Contradiction, 'drift' | 'isPackShown'>,
  sold: readonly unknown[] | null,
  { now, challengeSeconds }: Rules,
): boolean {
  // A dispute moves `finalAt` away, which must not bring the excuse back.
  const isUnsold = sold ? sold.length === 0 : state !== 'disputed' && finalAt - now > challengeSeconds / 4
  return isUnsold && isPackShown === true && (drift === 'within' || drift === 'gone')
}

/** Contracts read a repeating feed, so it counts as a cover does: for a level that is too high, and for a value beyond its tolerance. */
export const listFeedStakes = (
  { eql }: Pick<Lie, 'eql'>,
  { verdict, drift }: Pick<Contradiction, 'verdict' | 'drift'>,
): Pick<SoldWindow, 'accepts'>[] =>
  verdict === 'overrated' || drift === 'beyond' ? [{ accepts: { minEql: eql, acceptsProvisional: true } }] : []

/** Whether one of these covers accepts the anchor, and would not accept evidence of level `eql`. */
export const isAtStake = (
  anchor: Pick<Lie, 'eql' | 'provisional'>,
  covers: readonly Pick<SoldWindow, 'accepts'>[],
  eql = 0,
): boolean =>
  covers.some(
    ({ accepts: { minEql, acceptsProvisional } = { minEql: 1, acceptsProvisional: true } }) =>
      eql < minEql && minEql <= anchor.eql && (acceptsProvisional || !anchor.provisional),
  )

/**
 * The lies to dispute, in the given order, as far as the bonds go; and the brief disputes to extend, since a stranger who opened one may
 * be a friend of the liars.
 */
export function planDisputes<T extends Facts>(lies: readonly T[], rules: Rules): { dispute: T[]; extend: T[] } {
  const extend = lies.filter(({ isBrief }) => isBrief)
  const undisputed = lies.filter(({ state }) => state === 'anchored')
  if (!rules.hasHolds) return { dispute: undisputed, extend } // each copy can pay

  // A held pack gets a whole challenge window after its hold.
  const exposed = undisputed.filter(({ finalAt }) => finalAt - rules.now <= rules.challengeSeconds)
  const dispute = earliestBy(exposed, lie => `${windowKey(lie)} ${lie.configVersion}`)
  // Institutions rule only on disputed packs, so each committee needs one even if all its lies are held.
  const accused = new Set(
    [...dispute, ...lies.filter(({ state }) => state === 'disputed')].map(lie => lie.configVersion),
  )
  const unheard = undisputed.filter(({ configVersion }) => !accused.has(configVersion))
  return { dispute: [...dispute, ...earliestBy(unheard, lie => lie.configVersion)], extend }
}

/**
 * A hold on a committee delays true payouts too, and risks the operator's own bond. So it is the last resort.
 * @param blocked those of `planDisputes` that the operator cannot dispute or extend
 * @returns one lie for each committee to hold
 */
export function planCommitteeHolds<T extends Facts>(blocked: readonly T[], rules: Rules): T[] {
  const urgent = blocked.filter(lie => rules.hasHolds && isUrgent(lie, rules))
  return earliestBy(urgent, lie => lie.configVersion)
}

/** Of each group, the lie that is final first. */
const earliestBy = <T extends Facts>(lies: readonly T[], key: (lie: T) => unknown): T[] =>
  [...Map.groupBy(lies, key).values()].map(group => group.reduce((a, b) => (b.finalAt < a.finalAt ? b : a)))
