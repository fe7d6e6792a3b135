/** The expression that makes a feed's value of a period. */
import type { FeedEntry } from './schema.ts'

/** `last` finds the last position of the period. If that row is missing, the value is unknown: no earlier row stands in. */
const aggregateOf = (aggregate: FeedEntry['aggregate'], variable: string): string =>
  aggregate === 'last'
    ? `mean(slice(${variable}, last(${variable} == ${variable}), 1))`
    : `${aggregate ?? 'mean'}(${variable})`

/** @param variables one for each address. Of three, the median counts */
export function writeExpression(aggregate: FeedEntry['aggregate'], variables: readonly string[]): string {
  const [a = '', b, c] = variables.map(variable => aggregateOf(aggregate, variable))
  return b === undefined ? a : `max(min(${a}, ${b}), min(max(${a}, ${b}), ${c}))`
}
