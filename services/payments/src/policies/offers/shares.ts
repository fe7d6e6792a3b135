/** Divides an offer's result among its holders and its phases. */
import { given, perUnit } from '@nexus/cover/onchain/pools/shares'
import { min, WAD } from '@nexus/kit/bigint'
import type { OfferRecord, OfferResult } from './records.ts'

/** A holder's part, rounded down as CoverPools does. Each further collection can lose one more base unit. */
export function dueAssets(result: OfferResult, sumAssets: bigint) {
  const withExtra = (assets: bigint) =>
    given(sumAssets, perUnit(result.payoutWad, WAD) + perUnit(assets, result.soldAssets))
  const payoutAssets = withExtra(0n)
  const refundAssets = withExtra(result.refundAssets) - payoutAssets
  const totalAssets = withExtra(result.refundAssets + result.compensationAssets)
  return { payoutAssets, refundAssets, compensationAssets: totalAssets - payoutAssets - refundAssets, totalAssets }
}

/** Each phase's part of the settled payout. Earlier readings take theirs first, and the parts add up to the whole. */
export function phasePayouts({ phases, payoutWad }: Pick<OfferRecord, 'phases' | 'payoutWad'>): bigint[] {
  const parts = phases.map(() => 0n)
  const paying = phases
    .flatMap(({ reading }, phase) => (reading?.payoutWad ? { ...reading, phase } : []))
    .sort((a, b) => Number(b.isFinal) - Number(a.isFinal) || a.anchoredAt - b.anchoredAt)
  let left = payoutWad
  for (const reading of paying) {
    const part = min(left, reading.payoutWad)
    parts[reading.phase] = part
    left -= part
  }
  // What was paid stays paid when a reading is revised downwards.
  const last = paying.at(-1)?.phase ?? 0
  return parts.with(last, (parts[last] ?? 0n) + left)
}
