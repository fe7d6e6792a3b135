/** Whether money has reached people: through lists of households, and by phone or bank. */
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { type Asset, assetAt, readBalance } from '@nexus/cover/onchain/asset'
import { readEvents } from '@nexus/runtime/events'
import type { Address, Hex } from 'viem'
import type { Blocks, Chain } from './facts.ts'
import { householdsOf, type List, listsOf } from './people.ts'

const STATES = { OrderSent: 'sent', OrderPaid: 'paid', OrderReturned: 'returned' } as const

/** `paid`: the payment committee has confirmed it. */
export type OrderState = 'open' | 'sent' | 'paid' | 'returned'

export interface Recipient {
  recipientId: Hex
  /** Of the oldest order that is not paid, or else of the newest. An order that was replaced does not count. */
  state: OrderState
  orderId: Hex
  /** The transaction that gave the order its state. */
  tx: Hex
}

/** Everybody for whom a payment by phone or bank was ordered. */
export async function readRecipients({ client, manifest }: Chain): Promise<Recipient[]> {
  if (!manifest.fiatOrders) return []
  const events = await readEvents(client, {
    address: manifest.fiatOrders,
    abi: fiatOrdersAbi,
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const orders = new Map<Hex, Recipient>()
  for (const { eventName, args, transactionHash: tx } of events) {
    if (eventName === 'OrderOpened') {
      orders.delete(args.order.replaces)
      orders.set(args.orderId, { recipientId: args.recipientId, state: 'open', orderId: args.orderId, tx })
    } else if (eventName === 'OrderSent' || eventName === 'OrderPaid' || eventName === 'OrderReturned') {
      const order = orders.get(args.orderId)
      if (order) orders.set(args.orderId, { ...order, state: STATES[eventName], tx })
    }
  }
  const recipients = new Map<Hex, Recipient>()
  for (const order of orders.values())
    if ((recipients.get(order.recipientId)?.state ?? 'paid') === 'paid') recipients.set(order.recipientId, order)
  return [...recipients.values()]
}

export interface ListDelivery {
  list: Address
  holder: Address
  asset: Asset
  /** The accounts that got a share. The chain does not know how many the list has. */
  accounts: ReadonlySet<Address>
  sharedAssets: bigint
  /** Paid to the list, and not claimed yet. */
  unclaimedAssets: bigint
}

async function allBlocks({ client, manifest }: Chain): Promise<Blocks> {
  return { first: BigInt(manifest.deployedAtBlock), last: await client.getBlock() }
}

/** The lists of households that were opened, oldest first. */
export const readLists = async (chain: Chain): Promise<List[]> => listsOf(chain, await allBlocks(chain))

export async function readListDelivery(chain: Chain, list: List): Promise<ListDelivery> {
  const [shares, asset, waiting, unclaimed] = await Promise.all([
    householdsOf(chain, await allBlocks(chain), [list]),
    assetAt(chain, list.asset),
    readBalance(chain, list.asset, list.holder),
    readBalance(chain, list.asset, list.address),
  ])
  return {
    list: list.address,
    holder: list.holder,
    asset,
    accounts: new Set(shares.map(({ account }) => account)),
    sharedAssets: shares.reduce((sum, { assets }) => sum + assets, 0n),
    unclaimedAssets: waiting + unclaimed,
  }
}

/** The recipients whose accounts got a share of a list. */
export async function recipientsOfList(
  { client, manifest: { fiatOrders: address } }: Chain,
  { accounts }: ListDelivery,
  recipients: readonly Recipient[],
): Promise<Recipient[]> {
  if (!address) return []
  const found = await Promise.all(
    recipients.map(({ recipientId }) =>
      client.readContract({ address, abi: fiatOrdersAbi, functionName: 'accountOf', args: [recipientId] }),
    ),
  )
  return recipients.filter((_, n) => accounts.has(found[n] ?? '0x'))
}
