import { NexusError } from '@nexus/kit/errors'
import { settlementsOf } from '@nexus/payout/reconstruct/settlement'
import { readEvents } from '@nexus/runtime/events'
import { type Address, erc20Abi, type Hex, isAddressEqual, zeroHash } from 'viem'
import type { Suite } from '../chain/open.ts'
import { contractOf, type FiatOrder } from './orders.ts'

/** Policy → holder of the list → distribution → person, and one more. */
const MAX_HOPS = 4

export interface Reason {
  /** The transaction in which a cover paid. */
  tx: Hex
  policyId: bigint
}

/** The payout of a cover from which an order was paid: follows the money back. @param all orders of the same person, oldest first */
export async function payoutBehind(suite: Suite, order: FiatOrder, all: readonly FiatOrder[]): Promise<Reason | null> {
  const contract = contractOf(suite)
  if (!contract) return null
  const first = firstOf(order, all)
  const { recipientId, asset } = first.order
  const earlier = all[all.indexOf(first) - 1]
  let to = await suite.client.readContract({ ...contract, functionName: 'accountOf', args: [recipientId] })
  let fromBlock = earlier ? openedAt(earlier) : suite.chain.firstBlock
  let toBlock = openedAt(first)
  for (let hop = 0; hop < MAX_HOPS; hop++) {
    const transfer = await largestTo(suite, asset, to, fromBlock, toBlock)
    if (!transfer) return null
    const paid = await settlementIn(suite, transfer.tx, to)
    if (paid) return paid
    to = transfer.from
    fromBlock = suite.chain.firstBlock
    toBlock = transfer.blockNumber
  }
  return null
}

const openedAt = ({ steps }: FiatOrder): bigint => steps[0]?.blockNumber ?? 0n

/** An order that replaces another one pays the same money. */
function firstOf(order: FiatOrder, all: readonly FiatOrder[]): FiatOrder {
  const replaced = all.find(({ orderId }) => order.order.replaces !== zeroHash && orderId === order.order.replaces)
  return replaced ? firstOf(replaced, all) : order
}

/** Anyone can send a little to an account to hide the reason: the largest transfer counts. */
async function largestTo({ client }: Suite, address: Address, to: Address, fromBlock: bigint, toBlock: bigint) {
  const range = { fromBlock, toBlock, strict: true } as const
  const transfers = await readEvents(client, {
    ...{ address, abi: erc20Abi, eventName: 'Transfer', args: { to }, ...range },
  } as const)
  const [largest] = transfers.sort((a, b) => (a.args.value < b.args.value ? 1 : -1))
  return largest && { from: largest.args.from, tx: largest.transactionHash, blockNumber: largest.blockNumber }
}

async function settlementIn({ chain }: Suite, tx: Hex, to: Address): Promise<Reason | null> {
  try {
    const { settlements, ofPools } = await settlementsOf(chain, tx)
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
