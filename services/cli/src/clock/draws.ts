import { awaitedBlocks } from '@nexus/governance/grievance/awaited-blocks'
import type { Network } from '../shared/network.ts'

/** Each block is one request. */
const MAX_BLOCKS = 20_000n

/**
 * How many blocks to mine before the clock moves to a time. A local chain makes a block only for a transaction, so the block that draws a
 * panel would never come. It must not come early either: a complaint can be withdrawn until then.
 */
export async function blocksForDraws(network: Network, seconds: number): Promise<bigint> {
  const head = await network.client.getBlockNumber()
  let count = 0n
  for (const { block, dueAt } of await awaitedBlocks(network)) {
    // the clock adds a block, from which the hash of this one can be read
    const missing = block - head
    if (dueAt > seconds || missing <= count) continue
    if (missing <= MAX_BLOCKS) count = missing
    else
      process.stderr.write(
        `a panel waits for block ${block}, which is too far ahead to mine: the chain is at ${head}\n`,
      )
  }
  return count
}
