/** The windows of a product and the payout of a basket, as standards/covers.md defines them. It needs no chain. */

import { max, min, WAD } from '@nexus/kit/bigint'
import { refundShare } from '@nexus/runtime/pools/rules'

export type { Period, WindowedPeriod, Windows } from '@nexus/runtime/pools/windows'

/** In the order of the contract's `Combine`. */
export const combineModes = ['sum', 'largest', 'smallest'] as const
export type Combine = (typeof combineModes)[number]

/** The limits share one unit, which can be any. */
export interface BasketLimits {
  combine: Combine
  /** Stands for the sum insured. */
  limit: bigint
  parts: readonly { limit: bigint }[]
}

/**
 * The arithmetic of `contracts/cover/BasketMath.sol`.
 * @param payoutWads what each part pays of its own limit; null for a part without a reading
 * @returns the part of the sum insured that is paid, and the part of the premium that goes back under rules of version 2 if the cover
 * closes like this. `refundShare` has all versions.
 */
export function combineBasket(
  { combine, limit, parts }: BasketLimits,
  payoutWads: readonly (bigint | null)[],
): { payoutWad: bigint; refundWad: bigint } {
  if (payoutWads.length !== parts.length)
    throw new RangeError(`the basket has ${parts.length} parts, but ${payoutWads.length} payouts were given`)
  const paid = parts.map((part, index) => part.limit * (payoutWads[index] ?? 0n)).reduce(combiners[combine])
  const payoutWad = min(WAD, (paid + limit - 1n) / limit)
  if (parts.every(part => part.limit === 0n)) return { payoutWad, refundWad: 0n }
  const unmeasured = parts.map(({ limit }, index) => ({ limit, unmeasuredWad: payoutWads[index] === null ? WAD : 0n }))
  return { payoutWad, refundWad: refundShare(2, { paysSmallest: combine === 'smallest', payoutWad }, unmeasured) }
}

const combiners: Record<Combine, (a: bigint, b: bigint) => bigint> = {
  sum: (a, b) => a + b,
  largest: max,
  smallest: min,
}
