import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import type { Blocks, Chain } from './facts.ts'

interface Block {
  number: bigint
  hash: Hex
  timestamp: bigint
}

const blockAt = async ({ client }: Chain, number?: bigint): Promise<Block> => {
  const { hash, timestamp, ...block } = await client.getBlock(number === undefined ? {} : { blockNumber: number })
  return { number: block.number, hash, timestamp }
}

/** The last block before a time; null if the oldest one is not before it. */
async function lastBefore(chain: Chain, time: number, oldest: Block, newest: Block): Promise<Block | null> {
  if (newest.timestamp < time) return newest
  let before = oldest
  if (before.timestamp >= time) return null
  let after = newest
  while (after.number - before.number > 1n) {
    const middle = await blockAt(chain, (before.number + after.number) / 2n)
    if (middle.timestamp < time) before = middle
    else after = middle
  }
  return before
}

/**
 * @param from unix seconds
 * @param to unix seconds, exclusive. If it is not over yet, the newest block ends the report
 * @param lastBlock of a report that is made again: nothing later is read
 */
export async function blocksOf(chain: Chain, from: number, to: number, lastBlock?: bigint): Promise<Blocks> {
  const [deployed, newest] = await Promise.all([
    blockAt(chain, BigInt(Math.max(1, chain.manifest.deployedAtBlock))), // no contract is deployed in block 0
    blockAt(chain, lastBlock),
  ])
  // Nodes may have dropped the blocks before the deployment. Only a period that ends before it needs them.
  const oldest = deployed.timestamp < to ? deployed : await blockAt(chain, 0n)
  const [start, last] = await Promise.all([
    lastBefore(chain, from, oldest, newest),
    lastBefore(chain, to, oldest, newest),
  ])
  if (last) return { first: start ? start.number + 1n : oldest.number, last }
  throw inputError('before-chain', `the chain began after ${formatUtcSeconds(to)}: choose a later period`)
}
