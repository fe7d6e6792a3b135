import { scaleDecimal } from '@nexus/kit/decimal'
import { type Formula, payoutAt } from '@nexus/kit/formula'
import { markUnlessWordless, percentOf, unscaleDecimal } from '../wording.ts'

/** The payout of a formula, as a part of the limit: from point to point, linear between them, and at one value of the index. */
export const paysAt = (formula: Formula, index: string | undefined) => ({
  paysPartOfLimit: formula.knots.map(({ x, below, at, above }) => ({
    index: unscaleDecimal(x, formula.xDecimals),
    at: percentOf(at),
    ...(below === at && above === at ? {} : { justBelow: percentOf(below), justAbove: percentOf(above) }),
  })),
  ...(index === undefined
    ? {}
    : {
        atIndex: markUnlessWordless(index),
        wouldPay: percentOf(payoutAt(formula, scaleDecimal(index, formula.xDecimals)).payoutWad),
      }),
})
