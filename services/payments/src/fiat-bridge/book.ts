import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { Hex } from '@nexus/kit/canonical'
import { type Chain, type Head, readChain } from '@nexus/runtime/chain'
import { blockTimes } from '@nexus/runtime/chain-reader'
import { readEvents } from '@nexus/runtime/events'
import { permanentBlock } from '@nexus/runtime/finality'
import { cursorOf, type Followed, follow, LATE_BLOCKS } from '@nexus/runtime/follow'
import type { Blocks } from '@nexus/runtime/logs'
import type { Store } from '@nexus/runtime/sqlite'
import type { ContractEventName, GetContractEventsReturnType } from 'viem'
import { inTurns } from '../name-check.ts'
import { ORDER_RECIPIENT } from '../shillings/tables.ts'
import { type Order, paymentIdOf } from './order.ts'

export type OrderState = 'open' | 'sent' | 'paid' | 'returned'

/** An order as the chain has it, as far as no reorganisation can change it. */
export interface KnownOrder {
  orderId: Hex
  paymentId: string
  order: Order
  state: OrderState
  isReported: boolean
  hasBond: boolean
  /** When its state was reached; unix seconds. */
  since: number
  /** When the payment was handed over first; null before. */
  sentAt: string | null
  /** Whether the rail has it for certain. */
  isHanded: boolean
  /** The pack that answers it. */
  aepId: Hex | null
}

export type OpenedOrder = Pick<KnownOrder, 'orderId' | 'order'>

export { bookMigration } from '../book/bridge-tables.ts'

interface Row {
  order_id: Hex
  payment_id: string
  terms: string
  state: OrderState
  is_reported: number
  has_bond: number
  since: number
  sent_at: string | null
  is_handed: number
  aep_id: Hex | null
}
function parseTerms(text: string): Order {
  const terms = JSON.parse(text) as Order // by `termsText`, with amounts as texts
  return { ...terms, assets: BigInt(terms.assets), amount: BigInt(terms.amount) }
}
const termsText = ({ recipientId, ...rest }: Order): string =>
  JSON.stringify({ recipientId, ...rest }, (_, value) => (typeof value === 'bigint' ? `${value}` : value))
const toOrder = (row: Row): KnownOrder => ({
  orderId: row.order_id,
  paymentId: row.payment_id,
  state: row.state,
  since: row.since,
  aepId: row.aep_id,
  order: parseTerms(row.terms),
  isReported: row.is_reported === 1,
  hasBond: row.has_bond === 1,
  sentAt: row.sent_at,
  isHanded: row.is_handed === 1,
})

export const orderOf = (store: Store, orderId: Hex): KnownOrder | undefined => {
  const row = store.get<Row>('SELECT * FROM fiat_orders WHERE order_id = ?', orderId)
  return row && toOrder(row)
}
export const orderOfPayment = (store: Store, payment: string): KnownOrder | undefined => {
  const row = store.get<Row>('SELECT * FROM fiat_orders WHERE payment_id = ?', payment)
  return row && toOrder(row)
}
/** Oldest first. @param where SQL */
export const findOrders = (store: Store, where: string, ...values: (string | number)[]): KnownOrder[] =>
  store.all<Row>(`SELECT * FROM fiat_orders WHERE ${where} ORDER BY rowid`, ...values).map(toOrder)
export const ordersIn = (store: Store, ...states: OrderState[]): KnownOrder[] =>
  states.flatMap(state => findOrders(store, 'state = ?', state))

const hasPayment = (condition: string) => `EXISTS (SELECT 1 FROM payments WHERE id = payment_id AND (${condition}))`

/** Handed orders of which the provider may have said something that the chain lacks. */
export const findAnsweredOrders = (store: Store): KnownOrder[] =>
  findOrders(
    store,
    `state = 'sent' AND is_handed = 1 AND NOT ${hasPayment("payments.state = 'sent' OR payments.state = 'paid' AND is_reported = 1")}`,
  )

/** Whether an order is yet to be taken, paid or put before the committee. The others only wait for time to pass. */
export const hasWork = (store: Store): boolean =>
  store.get("SELECT order_id FROM fiat_orders WHERE state = 'open' OR state = 'sent' AND aep_id IS NULL LIMIT 1") !==
  undefined

/** Newest first. */
export const findRecipientOrders = (store: Store, recipientId: Hex): KnownOrder[] =>
  findOrders(store, `${ORDER_RECIPIENT} = ?`, recipientId).reverse()

/**
 * Paid orders that may still need something: their bond is not released, or the money came back.
 * @param paidBy the bond of an order that was paid later is not due yet
 */
export const watchedOrders = (store: Store, paidBy = Number.MAX_SAFE_INTEGER): KnownOrder[] =>
  findOrders(
    store,
    `state = 'paid' AND (has_bond = 1 AND (since <= ? OR NOT ${hasPayment("payments.state = 'paid'")})
     OR payment_id IN (SELECT id FROM payments WHERE state = 'refused'))`,
    paidBy,
  )
export const countsOf = (store: Store): { state: OrderState; count: number }[] =>
  store.all('SELECT state, count(*) AS count FROM fiat_orders GROUP BY state')

export const addOrder = (
  store: Store,
  { orderId, paymentId, order, since }: Pick<KnownOrder, 'orderId' | 'paymentId' | 'order' | 'since'>,
): void => {
  store.run(
    `INSERT OR IGNORE INTO fiat_orders (order_id, payment_id, provider, terms, state, since) VALUES (?, ?, ?, ?, 'open', ?)`,
    ...[orderId, paymentId, order.provider.toLowerCase(), termsText(order), since],
  )
}

const STATES: Readonly<Record<string, OrderState>> = { OrderSent: 'sent', OrderPaid: 'paid', OrderReturned: 'returned' }
type FiatLog = GetContractEventsReturnType<
  typeof fiatOrdersAbi,
  ContractEventName<typeof fiatOrdersAbi>,
  true
>[number] & {
  at: number
}

/** An order never goes back in this list. */
const PROGRESS: readonly OrderState[] = ['open', 'sent', 'paid', 'returned']

/** Takes over an event of the contract. One that is read again does not undo a later one. */
export function applyEvent(store: Store, name: string, orderId: Hex, at: number): void {
  const state = STATES[name]
  if (state && PROGRESS.indexOf(state) < PROGRESS.indexOf(orderOf(store, orderId)?.state ?? 'open')) return
  const set = (column: string, value: number | string) =>
    store.run(`UPDATE fiat_orders SET ${column} = ? WHERE order_id = ?`, value, orderId)
  if (state) {
    set('state', state)
    set('since', at)
  }
  if (name === 'OrderSent' || name === 'EscrowBonded') set('has_bond', 1)
  if (name === 'PaymentReported') set('is_reported', 1)
  if (['BondReleased', 'BondLost', 'OrderReturned'].includes(name)) set('has_bond', 0)
}

export interface OrdersAt {
  address: Hex
  fromBlock: number
  /** Lower case; orders of others are left out. */
  providers: readonly Hex[]
}

/** Each pass reads the last blocks again. While they are full of orders, the book rests between two passes. */
const MANY_EVENTS = 500
const MAX_REST_MS = 20_000

/** Brings in what is permanent on chain. Nothing is paid for an order that a reorganisation could take back, though `fresh` tells of it. */
export function createBook(chain: Chain, store: Store, { address, fromBlock, providers }: OrdersAt) {
  const timeOf = blockTimes(chain)
  let restUntilMs = 0
  const followed: Followed<FiatLog> = {
    name: 'fiat-orders',
    fromBlock,
    async read(from, to) {
      const logs = await readChain(() =>
        readEvents(chain.client, { address, abi: fiatOrdersAbi, fromBlock: from, toBlock: to, strict: true }),
      )
      const times = new Map<bigint, number>()
      await inTurns(
        [...new Set(logs.map(log => log.blockNumber))],
        async block => void times.set(block, await readChain(() => timeOf(block))),
      )
      restUntilMs = logs.length > MANY_EVENTS ? performance.now() + Math.min(2 * logs.length, MAX_REST_MS) : 0
      return logs.map(log => ({ ...log, at: times.get(log.blockNumber) as number })) // each was read
    },
    forget() {}, // all that is read is permanent
    apply({ eventName, args, transactionHash, logIndex, at }) {
      if (!('orderId' in args)) return
      const { orderId } = args
      if (eventName === 'OrderOpened' && 'order' in args) {
        const { order } = args
        if (!providers.includes(order.provider.toLowerCase() as Hex)) return
        const origin = { chainId: chain.config.chainId, contract: address, txHash: transactionHash, logIndex }
        addOrder(store, { orderId, order, paymentId: paymentIdOf(origin), since: at })
      } else applyEvent(store, eventName, orderId, at)
    },
  }
  let [permanent, seen] = [-1n, -1n]
  return {
    /** @param onFinal told of the blocks that have become final, before the book has them; of some again after a restart */
    async sync(head: Head, onFinal?: (blocks: Blocks) => Promise<void>): Promise<void> {
      if (performance.now() < restUntilMs) return
      const final = await permanentBlock(chain, head)
      if (final < 0n) return
      const last = permanent < 0n ? BigInt(cursorOf(store, followed)) : permanent
      if (final > last) await onFinal?.({ from: last + 1n, to: final })
      permanent = final
      // Where blocks are final at once, an endpoint can have a final block and not yet its events.
      const config = { ...chain.config, confirmations: LATE_BLOCKS }
      await follow({ ...chain, config }, store, { ...head, number: permanent }, followed)
    },
    /** Orders in new blocks, each once. What is missed here comes with `sync`. */
    async fresh({ number: toBlock }: Head): Promise<OpenedOrder[]> {
      const oldest = toBlock - BigInt(chain.config.logBlocks)
      const last = [permanent, seen, oldest].reduce((a, b) => (a > b ? a : b))
      if (last >= toBlock) return []
      const logs = await readChain(() =>
        readEvents(chain.client, {
          ...{ address, abi: fiatOrdersAbi, eventName: 'OrderOpened', fromBlock: last + 1n, toBlock, strict: true },
        } as const),
      )
      seen = toBlock
      return logs.flatMap(({ args: { orderId, order } }) =>
        providers.includes(order.provider.toLowerCase() as Hex) ? [{ orderId, order }] : [],
      )
    },
  }
}
