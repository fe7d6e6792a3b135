/** Compares a repeating feed's signed value with what its API says more than an hour later. A revision and a lie look the same then. */
import { scaleDecimal } from '@nexus/kit/decimal'
import type { Dataset, IndexResult, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { isExpressionResult } from '../../packs/expression.ts'
import { isWithinTolerance } from '../../scope/feeds/tolerance.ts'
import { isPeriod, type Repeat } from '../../scope/repeats.ts'

/** `within`, `beyond`: the feed's tolerance. `gone`: the API has no value for the period, and rules none out. */
export type Drift = 'within' | 'beyond' | 'gone'

/**
 * Whether an API that has no value for a window can have dropped it. It never had one for a window that is no period of the feed. And
 * where the value is not due yet, older rows show that it is still to come, because an API drops those first.
 */
export function mayBeDropped(repeat: Repeat, window: Window, { observations }: Dataset, now: number): boolean {
  if (!isPeriod(repeat, window)) return false
  if (now >= window.to + repeat.dueAfterDays * DAY) return true
  const ofAddresses = [...Map.groupBy(observations, ({ attributes }) => attributes['variable']).values()]
  const isOlder = ({ time }: { time: string }) => Date.parse(time) / 1_000 < window.from
  return ofAddresses.length === 0 || !ofAddresses.every(rows => rows.some(isOlder))
}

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
