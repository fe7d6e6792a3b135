import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Order } from '../formats/orders/order.ts'
import { heardOf } from './heard.ts'
import type { History } from './history.ts'
import { ORDER_RECIPIENT } from './tables/local-currency.ts'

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
  /** Its place in a payout run. A single order has none. */
  line?: { runId: Hex; number: number; origin: Hex }
}

export type OpenedOrder = Pick<KnownOrder, 'orderId' | 'order'>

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
  run_id: Hex | null
  line: number
  origin: Hex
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
  ...(row.run_id && { line: { runId: row.run_id, number: row.line, origin: row.origin } }),
})

export const orderOf = (store: Store, orderId: Hex): KnownOrder | undefined => {
  const row = store.get<Row>('SELECT * FROM fiat_orders WHERE order_id = ?', orderId)
  return row && toOrder(row)
}
export const orderOfPayment = (store: Store, payment: string): KnownOrder | undefined => {
  const row = store.get<Row>('SELECT * FROM fiat_orders WHERE payment_id = ?', payment)
  return row && toOrder(row)
}
/** A bridge's history of payments. A file can wait so long that its orders are returned without a word of the provider. */
export const withReturnedOrders = (history: History, store: Store): History => ({
  ...history,
  isReturned: id => orderOfPayment(store, id)?.state === 'returned',
  isUnanswered: id =>
    orderOfPayment(store, id)?.state === 'sent' && heardOf(store, id).every(({ said }) => said === 'unknown'),
})
/** Oldest first. @param where SQL */
export const findOrders = (store: Store, where: string, ...values: (string | number)[]): KnownOrder[] =>
  store.all<Row>(`SELECT * FROM fiat_orders WHERE ${where} ORDER BY rowid`, ...values).map(toOrder)
export const ordersIn = (store: Store, ...states: OrderState[]): KnownOrder[] =>
  states.flatMap(state => findOrders(store, 'state = ?', state))

const PAGE = 2_000

/** For states that most orders are in: it holds one page at a time. */
export function* eachOrderIn(store: Store, state: OrderState): Generator<KnownOrder> {
  const sql = `SELECT *, rowid AS place FROM fiat_orders WHERE state = ? AND rowid > ? ORDER BY rowid LIMIT ${PAGE}`
  for (let after: number | undefined = 0; after !== undefined;) {
    const rows: (Row & { place: number })[] = store.all(sql, state, after)
    yield* rows.map(toOrder)
    after = rows.at(-1)?.place
  }
}

/** SQL: the ledger calls its payment refused or reversed, and the chain does not show that yet. */
export const AWAITS_RETURN = "payment_id IN (SELECT id FROM payments WHERE state = 'refused') AND state <> 'returned'"

const hasPayment = (condition: string) => `EXISTS (SELECT 1 FROM payments WHERE id = payment_id AND (${condition}))`

/** Handed single orders of which the provider may have said something that the chain lacks. */
export const findAnsweredOrders = (store: Store): KnownOrder[] =>
  findOrders(
    store,
    `run_id IS NULL AND state = 'sent' AND is_handed = 1 AND NOT ${hasPayment("payments.state = 'sent' OR payments.state = 'paid' AND is_reported = 1")}`,
  )

/** Whether a single order is yet to be taken, paid or put before the committee. The others only wait for time to pass. */
export const hasWork = (store: Store): boolean =>
  store.get(
    "SELECT order_id FROM fiat_orders WHERE run_id IS NULL AND state IN ('open', 'sent') AND aep_id IS NULL LIMIT 1",
  ) !== undefined

/** Newest first. */
export const findRecipientOrders = (store: Store, recipientId: Hex): KnownOrder[] =>
  findOrders(store, `${ORDER_RECIPIENT} = ?`, recipientId).reverse()

/**
 * Paid single orders that may still need something: their bond is not released, or the money came back.
 * @param paidBy the bond of an order that was paid later is not due yet
 */
export const watchedOrders = (store: Store, paidBy = Number.MAX_SAFE_INTEGER): KnownOrder[] =>
  findOrders(
    store,
    `run_id IS NULL AND state = 'paid' AND (has_bond = 1 AND (since <= ? OR NOT ${hasPayment("payments.state = 'paid'")})
     OR payment_id IN (SELECT id FROM payments WHERE state = 'refused'))`,
    paidBy,
  )
export const countsOf = (store: Store): { state: OrderState; count: number }[] =>
  store.all('SELECT state, count(*) AS count FROM fiat_orders GROUP BY state')

export const addOrder = (
  store: Store,
  { orderId, paymentId, order, since, line }: Pick<KnownOrder, 'orderId' | 'paymentId' | 'order' | 'since' | 'line'>,
): void => {
  const values = [orderId, paymentId, order.provider.toLowerCase(), termsText(order), 'open', since]
  if (line) values.push(line.runId, line.number, line.origin)
  const columns = `order_id, payment_id, provider, terms, state, since${line ? ', run_id, line, origin' : ''}`
  store.run(`INSERT OR IGNORE INTO fiat_orders (${columns}) VALUES (${values.map(() => '?').join()})`, ...values)
}

/** Gives a line's row the terms of the run's list again, if somebody has changed it. @returns when it was handed over first */
export function repairLine(
  store: Store,
  known: Required<Pick<KnownOrder, 'orderId' | 'paymentId' | 'order' | 'line'>>,
): string | null {
  const { orderId, paymentId, order, line } = known
  const rows = store.all<Row>('SELECT * FROM fiat_orders WHERE run_id = ? AND line = ?', line.runId, line.number)
  const sentAt = rows.find(row => row.sent_at !== null)?.sent_at ?? null
  if (rows.every(row => row.order_id === orderId && row.payment_id === paymentId && row.terms === termsText(order)))
    return sentAt
  store.atomically(() => {
    store.run(
      'DELETE FROM fiat_orders WHERE order_id = ? OR payment_id = ? OR run_id = ? AND line = ?',
      orderId,
      paymentId,
      line.runId,
      line.number,
    )
    addOrder(store, { ...known, since: rows[0]?.since ?? 0 })
    store.run("UPDATE fiat_orders SET state = 'sent', has_bond = 1, sent_at = ? WHERE order_id = ?", sentAt, orderId)
  })
  return sentAt
}

const STATES: Readonly<Record<string, OrderState>> = { OrderSent: 'sent', OrderPaid: 'paid', OrderReturned: 'returned' }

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
