/** Picks the anchors of a feed that its contract takes. Covers can add any number of others, which must not crowd them out. */
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import type { Hex } from '@nexus/kit/canonical'

/** Contracts of earlier releases revert in these calls. */
export const windowCalls = (address: Hex) =>
  ['minWindowSeconds', 'maxWindowSeconds'].map(functionName => ({ address, abi: feedAggregatorAbi, functionName }))

export type WindowBounds = [minSeconds: number, maxSeconds: number]

/** A condition on the table `anchors`, whose two values are a `WindowBounds`. */
export const WITHIN_BOUNDS = 'to_s - from_s BETWEEN ? AND ?'

/** @param answers to `windowCalls`. A contract without them takes every window */
export const toWindowBounds = ([min = 0, max = Number.MAX_SAFE_INTEGER]: readonly unknown[]): WindowBounds => [
  Number(min),
  Number(max),
]
