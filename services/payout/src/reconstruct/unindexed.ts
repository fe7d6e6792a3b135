/** Geth finds a transaction by its hash only in the last 2,350,000 blocks. It keeps the blocks and events of older ones. */
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { NexusError } from '@nexus/kit/errors'
import { parseProof } from '@nexus/kit/proof-file'
import { readEvents } from '@nexus/runtime/events/read'
import { type Abi, erc20Abi, type Hex, type Log } from 'viem'
import type { ChainReader } from './reader.ts'

/** Where a transaction may be: block numbers, or proof files that name some. None of it is trusted. */
export type Whereabouts = AsyncIterable<Uint8Array> | Iterable<Uint8Array | { blocks: readonly number[] }>

/** All that a check reads from a payout's receipt. */
const abi: Abi = [
  ...erc20Abi.filter(({ name }) => name === 'Transfer'),
  ...[coverPoolsAbi, policyBookAbi, coverBookAbi, riskPoolAbi].flatMap((contract: Abi) =>
    contract.filter(item => item.type === 'event' && !/^(Transfer|Approval)/.test(item.name)),
  ),
]

/** Stands in for a receipt. Undefined if no named block has an event of the transaction. */
export async function findInBlocks(chain: Omit<ChainReader, 'chainId'>, hash: Hex, whereabouts: Whereabouts) {
  const { client, firstBlock } = chain
  const head = await chain.ask('newest block', () => client.getBlockNumber({ cacheTime: 0 }))
  const tried = new Set<bigint>()
  for await (const hint of whereabouts) {
    const blocks = 'blocks' in hint ? hint.blocks : readBlocks(hint)
    // A payout comes after what it rests on.
    for (const blockNumber of [...blocks].sort((a, b) => b - a).map(BigInt)) {
      if (tried.has(blockNumber) || blockNumber < firstBlock || blockNumber > head) continue
      tried.add(blockNumber)
      const events: Log<bigint, number, false>[] = await chain.ask('events of a block', () =>
        readEvents(client, { abi, fromBlock: blockNumber, toBlock: blockNumber }),
      )
      const logs = events.filter(({ transactionHash }) => transactionHash === hash)
      if (logs.length > 0) return { blockNumber, logs }
    }
  }
  return undefined
}

function readBlocks(file: Uint8Array): readonly number[] {
  try {
    return parseProof(file, 'the published file').blocks
  } catch (error) {
    if (error instanceof NexusError) return []
    throw error
  }
}
