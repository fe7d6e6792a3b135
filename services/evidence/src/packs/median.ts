/** What operators must know of the model `median`. They need not reach the same APIs, so a period can have several true values. */
import { max, min } from '@nexus/kit/bigint'
import type { FeedSpec } from '@nexus/kit/feed'
import type { IndexResult } from '@nexus/kit/observation'
import { flagWithout, type MedianResult } from '../../../../oracles/models/median/index.ts'
import { excessOf, medianOf, spreadAt } from '../../../../oracles/models/median/spread.ts'

export const MEDIAN = 'median'

export const isMedianResult = (result: IndexResult): result is MedianResult => 'apis' in result

/** The variables of the APIs that did not count for a pack with these flags. */
export const listLeftOut = ({ apis }: MedianResult, flags: readonly string[]): string[] =>
  apis.filter((_, n) => flags.includes(flagWithout(n))).map(({ variable }) => variable)

export const listApiValues = ({ apis }: MedianResult): bigint[] =>
  apis.flatMap(({ scaled }) => (scaled === null ? [] : BigInt(scaled)))

/**
 * What an honest operator signs who gets these answers, or any two of them.
 * @param slack widens the spread, for values that may have been revised
 */
export function listTrueValues({ params, decimals }: FeedSpec, values: readonly bigint[], slack = 0n): bigint[] {
  const pairs = values.flatMap((a, n) => values.slice(n + 1).map(b => [a, b] as const))
  const agreeing = pairs.filter(([a, b]) => excessOf(`${params['spread']}`, decimals, a, b) <= slack)
  return [...(values.length === 3 ? [values] : []), ...agreeing].map(medianOf)
}

/** Whatever the third API says, a true value lies between these two, or within half a spread of one. */
export function boundByTwo({ params, decimals }: FeedSpec, values: readonly bigint[]): [low: bigint, high: bigint] {
  const half = (value: bigint) => (spreadAt(`${params['spread']}`, decimals, value) + 1n) / 2n
  const [low, high] = [values.reduce(min), values.reduce(max)]
  return [low - half(low), high + half(high)]
}
