/** What a cover would pay if one of its readings had a given value. Those who rule on a dispute compare the signed and the claimed one. */
import type { Readable } from '@nexus/actions/reading'
import { max } from '@nexus/kit/bigint'
import { type Formula, payoutAt } from '@nexus/kit/formula'
import type { Hex } from 'viem'
import { type BasketLimits, combineBasket } from './basket.ts'
import { describeParts } from './describe-parts.ts'
import { readPartStates } from './evidence-state.ts'
import type { CoverParts } from './parts.ts'
import { payoutOf } from './shares.ts'

/** All that decides a cover's payout, except for the value of one reading. */
export interface WhatIf extends BasketLimits {
  soldAssets: bigint
  /** A payout never falls below what was settled. */
  settledWad: bigint
  parts: {
    limit: bigint
    /** Null if the reading does not count for this part, for example because a revision has replaced it. */
    formula: Formula | null
    /** The most that another reading pays of this part's limit. */
    otherWad: bigint
  }[]
  /** The cover pays on other phases, places or windows too. Those that are not measured yet count as paying nothing. */
  hasOtherReadings: boolean
}

/**
 * Every reading that is not void is taken to become final.
 * @returns null for pools of the first version, which count evidence by other rules
 * @throws NexusError `history-incomplete`
 */
export async function readWhatIf(
  network: Readable,
  cover: Pick<WhatIf, 'soldAssets' | 'settledWad'> & { coverId: Hex; terms: CoverParts },
  aepId: Hex,
): Promise<WhatIf | null> {
  const { coverId, soldAssets, settledWad, terms } = cover
  if (terms.version === 1) return null
  const states = await readPartStates(network, coverId, await describeParts(network, terms, async () => null))
  const parts = states.map(({ limit, formula, counting }) => ({
    limit,
    formula: counting.some(one => one.aepId === aepId) ? formula : null,
    otherWad: counting
      .filter(one => one.aepId !== aepId)
      .reduce((top, { value }) => max(top, payoutAt(formula, value).payoutWad), 0n),
  }))
  const hasOtherReadings = parts.length > 1 || terms.parts[0].product.paysAnyReading
  return { combine: terms.combine, limit: terms.limit, soldAssets, settledWad, parts, hasOtherReadings }
}

/** What all holders get together, with what they were paid before. @param value scaled by the feed's decimals */
export function payoutIf(cover: WhatIf, value: bigint): bigint {
  const payoutWads = cover.parts.map(({ formula, otherWad }) =>
    formula ? max(otherWad, payoutAt(formula, value).payoutWad) : otherWad,
  )
  return payoutOf(cover.soldAssets, max(cover.settledWad, combineBasket(cover, payoutWads).payoutWad))
}
