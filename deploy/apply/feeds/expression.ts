/** The expression that makes a feed's value of a period, for each of its addresses. */
import type { FeedEntry } from './schema.ts'

/** `last` finds the last position of the period. If that row is missing, the value is unknown: no earlier row stands in. */
export const writeExpression = (aggregate: FeedEntry['aggregate'], variable: string): string =>
  aggregate === 'last'
    ? `mean(slice(${variable}, last(${variable} == ${variable}), 1))`
    : `${aggregate ?? 'mean'}(${variable})`
