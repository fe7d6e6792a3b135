import { amountText, type Unit } from '@nexus/cover/onchain/asset'
import { type Formula, paidAssetsOf, payoutAt } from '@nexus/cover/terms/formula'
import { percentOf } from '@nexus/cover/terms/percent'
import { unscaleDecimal } from '@nexus/kit/decimal'

/** All holders of a pool's cover are paid the same part of their sums, which is computed for a sum of 1. */
const WAD = 10n ** 18n

/** The formula as a sentence: where the index lies, and what that pays. Without `unit`, amounts are base units. */
export function explainPayout(f: Formula, x: bigint, coverAssets: bigint, unit?: Unit): string {
  const { segment, knots, payoutWad } = payoutAt(f, x)
  const [i, j] = knots.map(n => f.knots[n] ?? f.knots[0])
  const at = (index: bigint) => unscaleDecimal(index, f.xDecimals)
  const [left, right] = [i ?? f.knots[0], j ?? f.knots[0]]
  const where = {
    'below-first': `below the first knot ${at(left.x)}`,
    at: `exactly at the knot ${at(left.x)}`,
    between: `between the knots ${at(left.x)} (${percentOf(left.above)}) and ${at(right.x)} (${percentOf(right.below)})`,
    'above-last': `above the last knot ${at(right.x)}`,
  }[segment]
  if (coverAssets === WAD) return `${at(x)} is ${where}: ${percentOf(payoutWad)} of the sum insured`
  const assets = paidAssetsOf(coverAssets, payoutWad, f.rounding)
  const [sum, paid] = unit
    ? [amountText(coverAssets, unit), amountText(assets, unit)]
    : [`${coverAssets} base units`, assets]
  return `${at(x)} is ${where}: ${percentOf(payoutWad)} of ${sum} is ${paid}, rounded ${f.rounding}`
}
