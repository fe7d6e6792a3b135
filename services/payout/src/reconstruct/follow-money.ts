import { NexusError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events'
import { type Address, erc20Abi, type Hex, isAddressEqual } from 'viem'
import type { ChainReader } from './reader.ts'
import { settlementsOf } from './settlement.ts'

/** Policy → holder of the list → distribution → person, and one more. */
const MAX_HOPS = 4

export interface Reason {
  /** The transaction in which a cover paid. */
  tx: Hex
  policyId: bigint
}

/** Follows what an account received in these blocks back to the payout of a cover. */
export async function followMoney(
  chain: ChainReader,
  asset: Address,
  account: Address,
  blocks: { fromBlock: bigint; toBlock: bigint },
): Promise<Reason | null> {
  let { fromBlock, toBlock } = blocks
  let to = account
  for (let hop = 0; hop < MAX_HOPS; hop++) {
    const transfer = await largestTo(chain, asset, to, fromBlock, toBlock)
    if (!transfer) return null
    const paid = await settlementIn(chain, transfer, to)
    if (paid) return paid
    to = transfer.from
    fromBlock = chain.firstBlock
    toBlock = transfer.blockNumber
  }
  return null
}

/** Anyone can send a little to an account to hide the reason: the largest transfer counts. */
async function largestTo({ client }: ChainReader, address: Address, to: Address, fromBlock: bigint, toBlock: bigint) {
  const range = { fromBlock, toBlock, strict: true } as const
  const transfers = await readEvents(client, {
    address,
    abi: erc20Abi,
    eventName: 'Transfer',
    args: { to },
    ...range,
  } as const)
  const [largest] = transfers.sort((a, b) => (a.args.value < b.args.value ? 1 : -1))
  return largest && { from: largest.args.from, tx: largest.transactionHash, blockNumber: largest.blockNumber }
}

async function settlementIn(
  chain: ChainReader,
  { tx, blockNumber }: { tx: Hex; blockNumber: bigint },
  to: Address,
): Promise<Reason | null> {
  try {
    const { settlements, ofPools } = await settlementsOf(chain, tx, [{ blocks: [Number(blockNumber)] }])
    const paid = settlements.find(({ paidTo }) => isAddressEqual(paidTo, to))
    if (paid) return { tx, policyId: paid.policyId }
    const collected = ofPools.find(({ events }) =>
      events.some(event => event.eventName === 'Collected' && isAddressEqual(event.args.to, to)),
    )
    return collected ? { tx, policyId: collected.coverId } : null
  } catch (error) {
    if (error instanceof NexusError && error.code === 'no-settlement') return null
    throw error
  }
}
