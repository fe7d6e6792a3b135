/** What the journal means for a provider's orders and a seller's sales. */

import path from 'node:path'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Log } from '@nexus/runtime/service/log'
import type { BridgeConfig } from '../formats/config/bridge.ts'
import { policyEvents } from '../policies/events.ts'
import { isBought } from '../policies/status.ts'
import { describeJournalGap, findJournal, recordDepartures, withJournal } from '../store/journal/journal.ts'
import type { OpenedOrder } from '../store/orders.ts'
import { buyerKey, type Sale } from './premiums/sale-types.ts'
import { changeSale, findSales, isEnded, policySales } from './premiums/sales.ts'

type Places = Pick<BridgeConfig, 'journal' | 'databaseUrl' | 'vault'>

const isBook = (store: Store): boolean => store.get('SELECT bridge FROM book_bridge') !== undefined
const journalTable = (store: Store) => (isBook(store) ? 'bridge_journal' : 'journal')

export const wasJournalLost = (store: Store): boolean =>
  store.get(`SELECT place FROM ${journalTable(store)} WHERE wasLost = 1`) !== undefined

export const orderName = ({ orderId }: Pick<OpenedOrder, 'orderId'>) => `order ${orderId}`
const saleName = (sale: Sale) => `sale ${sale.cover} ${buyerKey(sale)}`

export const defaultBridgeJournal = ({ vault }: Places): string => `${path.resolve(vault.keyFile)}.journal`

/** @param secret follows from the vault's key and the account, so that even an empty database finds the journal */
export function openBridgeJournal(database: Store, config: Places, secret: string, log: Log): Store {
  const store = withJournal(database, {
    table: journalTable(database),
    named: config.journal,
    besideKey: defaultBridgeJournal(config),
    isShared: config.databaseUrl !== undefined,
    keyed: () => secret,
    onLost(own, journal) {
      const orders = own.all<Pick<OpenedOrder, 'orderId'>>(
        "SELECT order_id AS orderId FROM fiat_orders WHERE state IN ('open', 'sent')",
      )
      // Covered and refunded ones are not touched again from here, but an older copy still has them open.
      const sales = findSales(own, "state <> 'declined'")
      log.error({ orders: orders.length }, 'the journal is lost, so open orders and sales are held')
      journal.restart([...orders.map(orderName), ...sales.map(saleName)])
    },
  })
  const gap = config.journal === undefined && describeJournalGap(findJournal(store))
  if (gap) log.warn({}, `${gap}: set "journal"`)
  return store
}

/**
 * @param isOwn whether this database took the order. If not, and a journal was lost, another copy may have paid it
 * @returns the orders that must not be paid from here
 */
export function recordOrders<T extends OpenedOrder>(
  store: Store,
  orders: readonly T[],
  isOwn: (order: T) => boolean,
): Set<T> {
  const departures = orders.map(order => ({ owed: orderName(order), attempt: 'payout', order }))
  const held = recordDepartures(store, departures).map(({ order }) => order)
  return new Set([...held, ...findUntaken(store, orders, isOwn)])
}

/** As `recordOrders`, for orders that do not leave. */
export function findDoubtedOrders<T extends OpenedOrder>(
  store: Store,
  orders: readonly T[],
  isOwn: (order: T) => boolean,
): T[] {
  const journal = orders.length > 0 && findJournal(store)
  if (!journal) return []
  store.atomically(journal.catchUp)
  return [...orders.filter(order => journal.doubts(orderName(order)).length > 0), ...findUntaken(store, orders, isOwn)]
}

function findUntaken<T extends OpenedOrder>(store: Store, orders: readonly T[], isOwn: (order: T) => boolean): T[] {
  if (!findJournal(store) || !wasJournalLost(store)) return []
  // The sender remembers an order also after the book was restored.
  const isTaken = ({ orderId }: T) =>
    !isBook(store) || store.get('SELECT order_id FROM taken_orders WHERE order_id = ?', orderId)
  return orders.filter(order => !(isOwn(order) && isTaken(order)))
}

/** Notes that this copy of the book is about to take these orders. */
export function recordTaken(store: Store, orders: readonly OpenedOrder[]): void {
  if (orders.length > 0 && isBook(store))
    store.atomically(() => {
      for (const { orderId } of orders) store.run('INSERT OR IGNORE INTO taken_orders (order_id) VALUES (?)', orderId)
    })
}

/** An officer has settled this sale, so its request and its refund hold no later one. A purchase still does, unless the book has it. */
export function releaseSale(store: Store, sale: Sale): void {
  for (const state of ['asked', 'declined', 'refunding', ...(sale.state === 'covered' ? ['buying'] : [])])
    findJournal(store)?.adopt({ owed: saleName(sale), attempt: `${state} ${sale.id}` })
}

const HELD =
  'another copy of this database may have bought the cover or refunded her: look at the deposit, and whether she holds the cover already'

/** What the book knows of her other sales that are over. A restored book has that from its replica. */
function listSettledSteps(store: Store, { id, policy }: Sale): string[] {
  if (!policy) return []
  const isSettled = (other: Sale) => isBought(other) || isEnded(other) || other.state === 'refunding'
  const settled = policySales(store, policy).filter(other => other.id !== id && isSettled(other))
  return policyEvents(store, policy)
    .filter(({ sale }) => settled.some(other => other.id === sale))
    .map(({ kind, sale }) => `${kind} ${sale}`)
}

/** Appends the request, purchase or refund that each sale's state calls for. @returns those that became unclear instead */
export function recordSales(store: Store, sales: readonly Sale[], nowMs: number): Sale[] {
  const journal = sales.length > 0 && findJournal(store)
  if (!journal) return []
  return store.atomically(() => {
    journal.catchUp()
    const { held = [], free = [] } = Object.groupBy(sales, sale => {
      const doubts = journal.doubts(saleName(sale))
      if (doubts.length === 0) return 'free'
      // The provider ignores a repeated request or refund. The pool would sell twice.
      const repeatable =
        sale.state === 'refunding' || sale.state === 'declined' ? ['asked', 'declined', 'refunding'] : ['asked']
      const harmless = [...repeatable.map(state => `${state} ${sale.id}`), ...listSettledSteps(store, sale)].map(
        journal.digest,
      )
      return doubts.every(({ attempt }) => harmless.includes(attempt)) ? 'free' : 'held'
    })
    journal.append(free.map(sale => ({ owed: saleName(sale), attempt: `${sale.state} ${sale.id}` })))
    for (const sale of held)
      changeSale(store, sale, { state: 'unclear', reason: HELD, dueMs: null, ...(sale.policy && { cause: '' }) }, nowMs)
    return held
  })
}
