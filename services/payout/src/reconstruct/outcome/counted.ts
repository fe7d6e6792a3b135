/** Which evidence of a window counts, by standards/covers.md. It needs no chain. */
import type { Product } from '@nexus/cover/onchain/pools/product'
import type { Hex } from 'viem'

const PROVISIONAL = 1
/** The least time to sign a window again after its pack was voided. */
const REOPEN_SECONDS = 14 * 86_400

/** A pack as it stood at a settlement. Times are block time. */
export interface PackState {
  aepId: Hex
  value: bigint
  eql: number
  flags: number
  isVoid: boolean
  /** The end of its challenge window or dispute, or the time of the ruling that upheld it. */
  finalAt: number
  /** `seconds` run from its start to its timeout, with any extension. */
  dispute: { startedAt: number; seconds: number } | null
  /** Until when a replacement is awaited. Null unless the pack was proved false. */
  replaceBy: number | null
}

export interface ListedPackState extends PackState {
  /** Running time. */
  listedAt: number
}

export interface Rules {
  product: Pick<Product, 'minEql' | 'acceptsProvisional' | 'paysAnyReading'>
  paysDuringDispute: boolean
  challengeSeconds: number
  /** Of the settlement, in block time and in running time. */
  now: number
  runningTime: number
  /** The registry's pauses before the pool was opened. */
  pausedBefore: number
  /** Running time, exclusive, before any extension. */
  deadline: number
  /** Block time. */
  cutoffAt: number
  payoutAt(value: bigint): bigint
}

/** `disputed`: the pool pays on it meanwhile. */
export type Standing = 'not accepted' | 'false' | 'void' | 'not final' | 'disputed' | 'final'

export function judge(rules: Rules, pack: PackState): Standing {
  const { product, now, cutoffAt } = rules
  if (pack.eql < product.minEql || (pack.flags & PROVISIONAL && !product.acceptsProvisional)) return 'not accepted'
  if (pack.replaceBy !== null) return 'false'
  if (pack.isVoid || (now >= cutoffAt && pack.finalAt > cutoffAt)) return 'void'
  if (now >= pack.finalAt) return 'final'
  const pays = rules.paysDuringDispute && pack.dispute && now >= pack.dispute.startedAt + rules.challengeSeconds
  return pays ? 'disputed' : 'not final'
}

export interface Counted {
  aepId: Hex
  value: bigint
  payoutWad: bigint
  /** It rests on a dispute that is not over. */
  isDisputed: boolean
}

export interface WindowResult {
  counted: Counted | null
  /** Only a proof of false evidence can change it. */
  isOver: boolean
  /** With the extensions for void and false packs. */
  deadline: number
  /** What became of each pack, in words. */
  fates: string[]
}

/** The reading that pays most. Of equal ones, the first that is not disputed. */
export const highest = (readings: readonly (Counted | null)[]): Counted | null =>
  readings.reduce((best, one) => {
    if (!best || !one) return best ?? one
    const isBetter =
      one.payoutWad === best.payoutWad ? best.isDisputed && !one.isDisputed : one.payoutWad > best.payoutWad
    return isBetter ? one : best
  }, null)

interface Candidate extends ListedPackState {
  standing: Standing
}

const canPay = ({ standing }: Candidate) => standing !== 'not final'

/** Rules 2 to 4: the packs that came in time and can count, and how long the window waits for more. */
function selectCandidates(rules: Rules, packs: readonly ListedPackState[]) {
  const candidates: Candidate[] = []
  const dropped = new Map<Hex, string>()
  let { deadline } = rules
  for (const pack of packs) {
    const standing = judge(rules, pack)
    const isRevision = !rules.product.paysAnyReading && candidates.length > 0
    const revisable = candidates.find(canPay)?.listedAt ?? Infinity
    if (isRevision && pack.listedAt >= revisable + rules.challengeSeconds) {
      dropped.set(pack.aepId, 'came too late to revise another')
    } else if (!isRevision && pack.listedAt >= deadline) {
      dropped.set(pack.aepId, 'came after the deadline')
    } else if (standing === 'not accepted') {
      dropped.set(pack.aepId, 'is not accepted')
    } else if (standing === 'void' || standing === 'false') {
      dropped.set(pack.aepId, `is ${standing}`)
      deadline =
        Math.max(deadline, pack.listedAt + REOPEN_SECONDS) + rules.challengeSeconds + (pack.dispute?.seconds ?? 0)
      if (pack.replaceBy !== null) deadline = Math.max(deadline, pack.replaceBy - rules.pausedBefore)
    } else {
      candidates.push({ ...pack, standing })
    }
  }
  return { candidates, dropped, deadline }
}

/** @param packs all packs of the window that were listed before the settlement, in order */
export function countWindow(rules: Rules, packs: readonly ListedPackState[]): WindowResult {
  const { now, runningTime, cutoffAt, challengeSeconds } = rules
  const { candidates, dropped, deadline } = selectCandidates(rules, packs)
  const toCounted = ({ aepId, value, standing }: Candidate): Counted => ({
    aepId,
    value,
    payoutWad: rules.payoutAt(value),
    isDisputed: standing === 'disputed',
  })
  const [first, sure, last] = [candidates[0], candidates.find(canPay), candidates.at(-1)]
  let counted: Counted | null = null
  let isOver = false
  if (rules.product.paysAnyReading || !first) {
    counted = highest(candidates.filter(canPay).map(toCounted))
    const isLate = now >= cutoffAt || runningTime >= deadline
    isOver = isLate && candidates.every(({ standing }) => standing === 'final')
  } else if (sure && last && canPay(last) && last.listedAt < first.listedAt + challengeSeconds) {
    // However the open packs end, the last one counts, once no further revision can come.
    if (now >= cutoffAt || runningTime >= sure.listedAt + challengeSeconds) {
      counted = { ...toCounted(last), isDisputed: candidates.some(({ standing }) => standing === 'disputed') }
      isOver = !counted.isDisputed
    }
  }
  const fates = packs.map(({ aepId }) => {
    if (aepId === counted?.aepId) return counted.isDisputed ? 'counts during a dispute' : 'counts'
    return dropped.get(aepId) ?? (counted ? 'gives way to another' : 'may count')
  })
  return { counted, isOver, deadline, fates }
}
