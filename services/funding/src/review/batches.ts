/** What the reviewer's lists share: their size in one transaction, and how they name a row that cannot be done. */
import type { ActionCall } from '@nexus/actions/action'
import { aggregateCalls } from '@nexus/actions/multicall3'
import type { Message } from '@nexus/kit/message'
import type { Address } from 'viem'

/** A Safe sends a whole plan as one transaction, which may use 16.7 million gas. No step needs more than 125,000. */
export const MAX_SAFE_STEPS = 120
/** Calls of one Multicall3 or `multiRevoke`. */
export const CALLS_PER_TRANSACTION = 100

/** A row that the chain does not allow. The other rows are sent without it. */
export interface RowProblem {
  line: number
  account: Address
  reason: Message
}

/** One call for each chunk. A chunk of one stays as it is, so that its sentence names it. */
export const aggregateChunks = (chunks: readonly ActionCall[][], describe: (count: number) => Message): ActionCall[] =>
  chunks.flatMap(chunk => {
    const [first, second] = chunk
    if (!first || !second) return chunk
    return { ...aggregateCalls(chunk), label: `${first.label} × ${chunk.length}`, sentence: describe(chunk.length) }
  })

/** A list states what should be, so an interrupted run is planned again from the chain. */
export const asDifference = (calls: readonly ActionCall[]): ActionCall[] =>
  calls.map((call, n) => ({ ...call, isDifference: true, ...(n > 0 && { afterOthers: true }) }))
