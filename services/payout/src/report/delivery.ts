/** Whether money has reached people: through lists of households, and by phone or bank. */

import { type Asset, assetAt, readBalance } from '@nexus/actions/asset'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { orderIdOf } from '@nexus/cover/runs/order'
import { toOrder } from '@nexus/cover/runs/run'
import { isReturnedWhole, readLines, readStates } from '@nexus/cover/runs/states'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import type { Blocks, Chain } from './facts.ts'
import { householdsOf, type List, listsOf } from './people.ts'
import { listSourceAccounts, readOrigins, readRuns } from './runs.ts'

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

/** Everybody with a single order. `readPeople` adds the lines of runs. */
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
  return byPerson(orders.values())
}

function byPerson(orders: Iterable<Recipient>): Recipient[] {
  const recipients = new Map<Hex, Recipient>()
  for (const order of orders)
    if ((recipients.get(order.recipientId)?.state ?? 'paid') === 'paid') recipients.set(order.recipientId, order)
  return [...recipients.values()]
}

export interface ListDelivery {
  list: Address
  holder: Address
  asset: Asset
  /** The accounts that got a share. The chain does not know how many the list has, and one can be a group's. */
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

export interface People {
  recipients: Recipient[]
  /** How many accounts they are paid from. A group has one. */
  accounts: number
  /** Runs whose lists no store gives. Their people are missing, or have the state of an earlier payment. */
  unreadRuns: Hex[]
}

/** Everybody with an order or a line; with a list, those who are paid from its shares. */
export async function readPeople(chain: Chain, list?: ListDelivery): Promise<People> {
  const all = await readRecipients(chain)
  const singles = list ? await recipientsOfList(chain, list, all) : all
  if (!chain.manifest.payoutRuns) return { recipients: singles, accounts: singles.length, unreadRuns: [] }
  const view = await readRuns(chain)
  const counts = (account: Address) => list?.accounts.has(account) ?? true
  const orders = new Map(singles.map(one => [one.orderId, one]))
  const accounts = new Set<Address>()
  const unreadRuns: Hex[] = []
  for (const record of view.runs.values()) {
    const { runId, run, opened, taken } = record
    if (!listSourceAccounts(view, record).some(counts)) continue
    const origins = await readOrigins(view, record)
    if (!origins && !isReturnedWhole(record)) unreadRuns.push(runId)
    for (const { origin, account } of origins?.filter(({ account }) => counts(account)) ?? []) {
      const { stepOf } = await readStates(view, runId)
      accounts.add(account)
      for await (const lines of readLines(view, runId, origin.id))
        for (const line of lines) {
          const order = toOrder(run, line)
          const { recipientId } = order
          const orderId = orderIdOf(view.chainId, view.payoutRuns, order)
          const state = line.state === 'open' && taken ? 'sent' : line.state
          if (orders.get(line.replaces)?.recipientId === recipientId) orders.delete(line.replaces)
          orders.set(orderId, {
            recipientId,
            orderId,
            state,
            tx: (stepOf(line.number)?.at ?? taken ?? opened).transactionHash,
          })
        }
    }
  }
  return { recipients: byPerson(orders.values()), accounts: singles.length + accounts.size, unreadRuns }
}
