import type { ChainReader } from '@nexus/runtime/chain/reader'
import { awaitedBlocks } from './awaited-blocks.ts'

/** Each block is one request. */
const MAX_BLOCKS = 20_000n

/**
 * How many blocks a local chain must mine before its clock moves to a time. It makes a block only for a transaction, so the block that
 * draws a panel would never come. That block must not come early either: a complaint can be withdrawn until then.
 */
export async function countBlocksForDraws(
  chain: ChainReader,
  seconds: number,
  warn: (message: string) => void,
): Promise<bigint> {
  const head = await chain.client.getBlockNumber()
  let count = 0n
  for (const { block, dueAt } of await awaitedBlocks(chain)) {
    // Moving the clock adds a block, from which the hash of this one can be read.
    const missing = block - head
    if (dueAt > seconds || missing <= count) continue
    if (missing <= MAX_BLOCKS) count = missing
    else warn(`a panel waits for block ${block}, which is too far ahead to mine: the chain is at ${head}`)
  }
  return count
}
