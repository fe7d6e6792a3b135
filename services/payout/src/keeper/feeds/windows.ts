/** Picks the anchors of a feed that its contract takes. Covers can add any number of others, which must not crowd them out. */
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import type { Hex } from '@nexus/kit/canonical'
import type { Value } from '@nexus/runtime/database/sqlite'

/** A condition on the table `anchors`, with its values. A mirror has only some of the registry's anchors. */
export type AnchorFilter = readonly [condition: string, ...values: Value[]]
export const EVERY_ANCHOR: AnchorFilter = ['TRUE']
export const NO_ANCHOR: AnchorFilter = ['FALSE']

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
