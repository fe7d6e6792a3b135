/**
 * When the evidence of a cover of the second version is due, and when time alone can change its outcome (standards/covers.md). Services
 * use it to know when to ask. What is due is always the contract's answer.
 */
import type { AnchorState } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import type { CoverTerms, InsuredProduct } from './terms.ts'
import { listWindows, type Period } from './windows.ts'

const MAX_DELAY_SECONDS = 180 * DAY
const FALLBACK_SECONDS = 30 * DAY
const REOPEN_SECONDS = 14 * DAY
/** As AnchorFlags. */
const Flag = { provisional: 1, disputed: 4, extended: 32, brief: 64 } as const

/** A pack in the history of its window. */
export interface PackState {
  aepId: Hex
  /** on the registry's running time */
  listedAt: number
  state: AnchorState
  /** Whether the operators' bonds have a proof against it. */
  isFalse: boolean
  eql: number
  flags: number
  /** Unix seconds: when its challenge window or its dispute ends. */
  finalAt: number
}

export interface RegistryClock {
  /** Unix seconds less the registry's running time. */
  pausedSeconds: number
  challengeSeconds: number
}

/** Its times are unix seconds. A later pause moves them. */
export interface ProductTimeline {
  product: InsuredProduct
  /** Its history. */
  packs: PackState[]
  /** Those that count, or may. */
  accepted: (PackState & { window: Period; paysAt: number })[]
  /** For a fallback, when the product before it can be found missing; otherwise 0. */
  takesOverAt: number
  /** When the last of its windows is due. False evidence can make that later. */
  deadline: number
  /** Evidence that comes later cannot count. */
  expiresAt: number
  cutoffAt: number
  /** Whether `deadline` is only a lower bound, since a pack of it or of a product before it was proved false. */
  hasFalse: boolean
}

export const cutoffOf = ({ to, reportSeconds }: InsuredProduct): number => to + reportSeconds + MAX_DELAY_SECONDS

/** The deadline before void packs extend it, on the registry's running time. For a fallback it is a lower bound. */
export const firstDeadlineOf = ({ query }: CoverTerms, { to, reportSeconds }: InsuredProduct): number =>
  Math.max(to + reportSeconds - query.pausedSeconds, query.minDeadline)

/** From the start of a pack's dispute to its end without a ruling. */
export function disputeSecondsOf({ flags }: Pick<PackState, 'flags'>): number {
  if ((flags & Flag.disputed) === 0) return 0
  return ((flags & Flag.brief) === 0 ? 14 * DAY : 4 * DAY) + ((flags & Flag.extended) === 0 ? 0 : 14 * DAY)
}

const isIgnored = ({ minEql, acceptsProvisional }: InsuredProduct, { eql, flags }: PackState): boolean =>
  eql < minEql || (!acceptsProvisional && (flags & Flag.provisional) !== 0)

/** @param historyOf the packs of one window, in order */
export function readTimelines(
  terms: CoverTerms,
  historyOf: (feedId: Hex, window: Period) => readonly PackState[],
  { pausedSeconds, challengeSeconds }: RegistryClock,
): ProductTimeline[] {
  function paysAt(product: InsuredProduct, pack: PackState, first: PackState): number {
    const isPaidEarly = terms.query.countsDisputed && pack.state === 'disputed'
    const countsAt = isPaidEarly ? pack.finalAt - disputeSecondsOf(pack) + challengeSeconds : pack.finalAt
    const revisionsEndAt = product.paysAnyReading ? 0 : first.listedAt + challengeSeconds + pausedSeconds
    return Math.max(countsAt, revisionsEndAt)
  }

  function readProduct(product: InsuredProduct, before: ProductTimeline | undefined): ProductTimeline {
    const minDeadline = before ? before.deadline + FALLBACK_SECONDS : 0
    const base = Math.max(firstDeadlineOf(terms, product) + pausedSeconds, minDeadline)
    const packs: PackState[] = []
    const accepted: ProductTimeline['accepted'] = []
    let [latest, hasFalse] = [base, before?.hasFalse ?? false]
    for (const window of listWindows(product)) {
      let deadline = base
      let first: PackState | undefined
      for (const pack of historyOf(product.feedId, window)) {
        packs.push(pack)
        const listedAt = pack.listedAt + pausedSeconds
        const isRevision = first !== undefined && !product.paysAnyReading
        const isInTime =
          first && isRevision ? pack.listedAt < first.listedAt + challengeSeconds : listedAt < deadline || hasFalse
        // A later pack can still count if the first one is voided, and is looked at then.
        if (!isInTime || isIgnored(product, pack)) continue
        if (pack.isFalse || pack.state === 'void') {
          deadline = Math.max(deadline, listedAt + REOPEN_SECONDS) + challengeSeconds + disputeSecondsOf(pack)
          hasFalse ||= pack.isFalse
          continue
        }
        first ??= pack
        accepted.push({ ...pack, window, paysAt: paysAt(product, pack, first) })
      }
      latest = Math.max(latest, deadline)
    }
    const cutoffAt = cutoffOf(product)
    const takesOverAt = before ? Math.min(before.deadline, before.cutoffAt) : 0
    const expiresAt = hasFalse ? cutoffAt : Math.min(latest, cutoffAt)
    return { product, packs, accepted, takesOverAt, deadline: latest, expiresAt, cutoffAt, hasFalse }
  }

  const timelines: ProductTimeline[] = []
  for (const product of terms.products)
    timelines.push(readProduct(product, product.fallback > 0 ? timelines.at(-1) : undefined))
  return timelines
}

/** The times at which the outcome can change without a transaction. */
export const changesOf = (timelines: readonly ProductTimeline[]): number[] =>
  timelines.flatMap(({ accepted, deadline, cutoffAt }) => [
    deadline,
    cutoffAt,
    ...accepted.flatMap(({ paysAt, finalAt }) => [paysAt, finalAt]),
  ])
