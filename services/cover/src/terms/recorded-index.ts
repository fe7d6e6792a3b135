/** An expression anchors one value for a whole stretch with the same payout, so the chain knows only that stretch. */
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import { type PayoutStep, payoutSteps } from './payout-steps.ts'

type Feed = Pick<FeedSpec, 'model' | 'params'> | undefined

/** The indexes that an anchored value stands for. */
export function findStretch(feed: Feed, formula: Formula, x: bigint): Pick<PayoutStep, 'from' | 'to'> {
  const steps = feed?.model === 'expression' ? payoutSteps(formula) : []
  return steps.find(({ from, to }) => (from ?? x) <= x && x <= (to ?? x)) ?? { from: x, to: x }
}

/** Why an anchored value can differ from the measured one, which statements and text messages give. Undefined if it cannot. */
export function explainRecorded(feed: Feed, formula: Formula, x: bigint): string | undefined {
  const text = (value: bigint) => unscaleDecimal(value, formula.xDecimals)
  if (feed?.model === 'expression' && feed.params['table'])
    return `${text(x)} is the table's payout at the measured index`
  const { from, to } = findStretch(feed, formula, x)
  if (from === to) return undefined
  const stretch =
    from === null ? `${text(to ?? x)} or less` : `${text(from)} ${to === null ? 'or more' : `to ${text(to)}`}`
  return `${text(x)} is recorded for any index of ${stretch}`
}
