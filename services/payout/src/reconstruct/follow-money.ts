import { NexusError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, erc20Abi, type Hex, isAddressEqual, zeroAddress } from 'viem'
import type { ChainReader } from './reader.ts'
import { settlementsOf } from './settlement.ts'

/** Policy → holder of the list → distribution → person, and one more. */
const MAX_HOPS = 4
/** Most endpoints give the events of so many blocks at once. */
const FIRST_STEP_BLOCKS = 10_000n

interface Search {
  fromBlock: bigint
  toBlock: bigint
  /** The money to explain. Left out, all these blocks are read. */
  assets?: bigint
}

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
  first: Search,
): Promise<Reason | null> {
  let [to, search] = [account, first]
  // Minted tokens come from nobody.
  for (let hop = 0; hop < MAX_HOPS && to !== zeroAddress; hop++) {
    const transfer = await largestTo(chain, asset, to, search)
    if (!transfer) return null
    const paid = await settlementIn(chain, transfer, to)
    if (paid) return paid
    to = transfer.from
    search = { fromBlock: chain.firstBlock, toBlock: transfer.blockNumber, assets: transfer.value }
  }
  return null
}

/**
 * Anyone can send a little to an account to hide the reason: the largest transfer counts. No index lists the transfers to an account, so
 * the search goes backwards, and ends once they add up to the money.
 */
async function largestTo({ client }: ChainReader, address: Address, to: Address, search: Search) {
  const query = { address, abi: erc20Abi, eventName: 'Transfer', args: { to }, strict: true } as const
  let transfers: { from: Address; value: bigint; tx: Hex; blockNumber: bigint }[] = []
  const isExplained = () =>
    search.assets !== undefined &&
    transfers.length > 0 &&
    transfers.reduce((sum, { value }) => sum + value, 0n) >= search.assets
  for (let [toBlock, step] = [search.toBlock, FIRST_STEP_BLOCKS]; toBlock >= search.fromBlock && !isExplained();) {
    const fromBlock = toBlock - step < search.fromBlock ? search.fromBlock : toBlock - step + 1n
    const events = await readEvents(client, { ...query, fromBlock, toBlock })
    const older = events.map(({ args, transactionHash: tx, blockNumber }) => ({ ...args, tx, blockNumber }))
    transfers = [...older, ...transfers]
    toBlock = fromBlock - 1n
    step *= 2n
  }
  return transfers.sort((a, b) => (a.value < b.value ? 1 : -1))[0]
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
