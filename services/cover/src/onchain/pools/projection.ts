/**
 * Predicts which pack of a window will count, and when, if no pack, dispute, ruling or pause comes first (standards/covers.md).
 * It is for descriptions: the contract decides what is paid.
 */
import type { AnchoredPack } from '../../terms/covers/expected.ts'
import type { Product } from './product.ts'

const DAY = 86_400
/** As in CountedEvidence.sol and CoverProducts.sol. */
const DISPUTE_SECONDS = 14 * DAY
const BRIEF_DISPUTE_SECONDS = 4 * DAY
const REOPEN_SECONDS = 14 * DAY
export const REPLACE_SECONDS = 28 * DAY
export const FALLBACK_SECONDS = 30 * DAY
export const MAX_DELAY_SECONDS = 180 * DAY

/** `AnchorFlags` of IEvidenceRegistry.sol. */
const FLAGS = { provisional: 1, disputed: 4, extended: 32, brief: 64 }

export interface JudgedPack extends AnchoredPack {
  /** Unix seconds: a pack that was proved false can be replaced until then. Null for any other pack. */
  replaceBy: number | null
}

export interface WindowRules {
  product: Pick<Product, 'minEql' | 'acceptsProvisional' | 'paysAnyReading'>
  challengeSeconds: number
  /** Running time, exclusive. */
  deadline: number
  /** Unix seconds: only evidence that is final by then counts. */
  cutoffAt: number
  /** The registry's pauses before the pool was opened. */
  pausedBefore: number
  /** All its pauses, with the rest of a running one: unix seconds less running time. */
  pausedSeconds: number
  /** The pool pays during disputes. */
  countsDisputed?: boolean
}

export interface WindowProjection {
  /** The packs that will count: one at most, unless the product pays on any reading. */
  counting: JudgedPack[]
  /** Running time, with the extensions for void and false packs. */
  deadline: number
  /** Unix seconds: nothing is awaited from then on. */
  overAt: number
  /** Unix seconds: the window pays from then on. It is before `overAt` only during a dispute. */
  paysAt: number
}

/** @param packs all packs of one window, in order */
export function projectWindow(rules: WindowRules, packs: readonly JudgedPack[]): WindowProjection {
  const { product, challengeSeconds, cutoffAt } = rules
  const usable: JudgedPack[] = []
  let { deadline } = rules
  const acceptsUntil = () => (usable[0] && !product.paysAnyReading ? usable[0].listedAt + challengeSeconds : deadline)
  for (const pack of packs) {
    if (pack.listedAt >= acceptsUntil()) break
    if (pack.eql < product.minEql || (pack.flags & FLAGS.provisional && !product.acceptsProvisional)) continue
    if (pack.replaceBy === null && pack.state !== 'void' && pack.finalAt <= cutoffAt) {
      usable.push(pack)
      continue
    }
    deadline = Math.max(deadline, pack.listedAt + REOPEN_SECONDS) + challengeSeconds + disputeSeconds(pack)
    if (pack.replaceBy !== null) deadline = Math.max(deadline, pack.replaceBy - rules.pausedBefore)
  }
  const afterAll = (times: number[]) => Math.min(Math.max(acceptsUntil() + rules.pausedSeconds, ...times), cutoffAt)
  return {
    counting: product.paysAnyReading ? usable : usable.slice(-1),
    deadline,
    overAt: afterAll(usable.map(({ finalAt }) => finalAt)),
    paysAt: afterAll(usable.map(pack => payableAt(rules, pack))),
  }
}

/** Unix seconds: when a pack is final or, in a pool that pays during disputes, a challenge window after its dispute began. */
export function payableAt({ countsDisputed, challengeSeconds }: WindowRules, pack: JudgedPack): number {
  if (!countsDisputed || pack.state !== 'disputed') return pack.finalAt
  return Math.min(pack.finalAt, pack.finalAt - disputeSeconds(pack) + challengeSeconds)
}

function disputeSeconds({ flags }: JudgedPack): number {
  if (!(flags & FLAGS.disputed)) return 0
  return (
    (flags & FLAGS.brief ? BRIEF_DISPUTE_SECONDS : DISPUTE_SECONDS) + (flags & FLAGS.extended ? DISPUTE_SECONDS : 0)
  )
}
