/** Compares a repeating feed's signed value with what its API says more than an hour later. A revision and a lie look the same then. */
import { scaleDecimal } from '@nexus/kit/decimal'
import type { IndexResult } from '@nexus/kit/observation'
import { isExpressionResult } from '../../packs/expression.ts'
import { isWithinTolerance } from '../../scope/feeds/tolerance.ts'
import type { Repeat } from '../../scope/repeats.ts'

/** `within`, `beyond`: the feed's tolerance. `gone`: the API has no value for the period, and rules none out. */
export type Drift = 'within' | 'beyond' | 'gone'

/**
 * @param before the result of earlier readings. What was within the tolerance stays so, because later revisions add up. What was beyond
 * it is not forgotten when the API drops the period.
 */
export function judgeDrift(
  { tolerance, feed: { decimals } }: Pick<Repeat, 'tolerance' | 'feed'>,
  signed: bigint,
  own: IndexResult,
  before?: Drift,
): Drift {
  if (before === 'within') return before
  const isNear = (value: bigint) => isWithinTolerance({ tolerance, decimals }, signed, value)
  if (own.index.scaled !== null) return isNear(BigInt(own.index.scaled)) ? 'within' : 'beyond'
  // Rows that remain can still refute a value, such as a day's maximum that is below one of its hours.
  const { low = null, high = null } = isExpressionResult(own) ? own.range : {}
  const [min, max] = [low, high].map(text => (text === null ? undefined : scaleDecimal(text, decimals)))
  const isRefuted =
    (min !== undefined && signed < min && !isNear(min)) || (max !== undefined && signed > max && !isNear(max))
  return isRefuted ? 'beyond' : (before ?? 'gone')
}
