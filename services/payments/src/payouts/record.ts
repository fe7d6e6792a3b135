import { readReference } from '@nexus/cover/runs/order'
import { canonicalJson } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import { zeroAddress, zeroHash } from 'viem'
import { currencyCode } from '../formats/orders/order.ts'
import { readTemplate, type Template } from '../formats/template.ts'
import { knownName } from '../people/register/identity.ts'
import type { Vault, VaultEntry } from '../people/vault/types.ts'
import { type BatchTerms, bigintJson, type DraftOrder, parseOrder } from '../store/batches.ts'
import { bookDay, bookNowMs, toMonth } from '../store/calendar.ts'
import { ALIASES, aliasesOf } from '../store/earlier-payments.ts'
import { personal } from '../store/encryption/personal.ts'
import { AWAITS_RETURN, type OpenedOrder } from '../store/orders.ts'
import { TEXT_SUFFIX } from '../transfers/paid-texts.ts'

export interface NewBatch extends Omit<BatchTerms, 'saleRate' | 'aheadMs'> {
  /** Of one token and currency. The vault has each payee. */
  orders: Iterable<DraftOrder>
  /** Orders do not name theirs. Without it, the rules know nothing of the provider. */
  template?: Template | undefined
  by: string
  at: string
}

const DETAILS = [
  'person',
  'name',
  'destination',
  'bank',
  'town',
  'country',
  'phone',
  'language',
  'birthDate',
  'nationality',
] as const
const PERSONAL = [...DETAILS, ...ALIASES]

function recordImport(store: Store, { template, by, at }: NewBatch, currency: string, to: string): number {
  const generic = to.startsWith('+') ? 'mobile-money' : 'bank'
  const layout =
    template?.currency === currency ? template : { ...readTemplate(generic), title: 'Payment orders', currency }
  store.run(
    "INSERT INTO imports (purpose, file, template, currency, importedBy, importedAt) VALUES (?, 'the chain', ?, ?, ?, ?)",
    `Payouts on chain ${toMonth(bookDay(store, Date.parse(at)))}`,
    canonicalJson(layout),
    currency,
    by,
    at,
  )
  return Number(store.get<{ last: number }>('SELECT max(number) AS last FROM imports')?.last)
}

/** Makes an import of orders, which waits for approval. Call it in a transaction. @returns its number */
export function recordBatch(store: Store, vault: Pick<Vault, 'get'>, batch: NewBatch): number {
  const refused = findRefused(store)
  let number: number | undefined
  let lastSale: VaultEntry | undefined
  let row = 0
  for (const { orderId, recipient, order, line } of batch.orders) {
    const entry = vault.get(order.payee)
    if (!entry) throw new Error(`the vault has no payee of ${orderId}`)
    const currency = currencyCode(order.currency)
    number ??= recordImport(store, batch, currency, entry.to)
    if (entry.saleRate?.endsWith(currency) && entry.at >= (lastSale?.at ?? '')) lastSale = entry
    const id = `N${orderId.slice(2, 21).toUpperCase()}`
    const details = { ...entry, name: knownName(entry), destination: entry.to }
    store.run(
      `INSERT INTO payments (id, import, row, amount, state, replaces, ${PERSONAL.join(', ')}) VALUES (?, ?, ?, ?, 'imported', ?, ${PERSONAL.map(() => '?').join(', ')})`,
      id,
      number,
      ++row,
      `${order.amount}`,
      findReplaced(refused.get(owedKey(order)) ?? [], order) ?? null,
      ...DETAILS.map(detail => personal(store, details[detail] ?? '')),
      ...aliasesOf(store, entry.person, entry.to),
    )
    refused.delete(owedKey(order))
    store.run('DELETE FROM payout_orders WHERE orderId = ?', orderId) // of a batch that was rejected
    store.run(
      'INSERT INTO payout_orders (orderId, paymentId, batch, terms, runId, isOpened) VALUES (?, ?, ?, ?, ?, 0)',
      orderId,
      id,
      number,
      bigintJson({ orderId, recipient, order, line }),
      line?.runId ?? null,
    )
    // The seller texts its own buyers, with the trigger and the reading.
    if (entry.saleRate) store.run("INSERT OR IGNORE INTO sms VALUES (?, 'sent', 'seller')", id + TEXT_SUFFIX)
  }
  if (number === undefined) throw new Error('a batch without orders')
  const { chainId, contract, asset, signsOnce, rounding, leftOwed } = batch
  const saleRate = lastSale?.saleRate
  const aheadMs = bookNowMs(store, 0) || undefined
  const terms: BatchTerms = { chainId, contract, asset, signsOnce, rounding, leftOwed, saleRate, aheadMs }
  store.run('INSERT INTO payout_batches (import, terms) VALUES (?, ?)', number, JSON.stringify(terms))
  return number
}

/** An event does not name the officers, and nobody signs such an order again. */
const NO_RECIPIENT = { initiator: zeroAddress, approver: zeroAddress, id: zeroHash }

export type OpenedBatch = Omit<NewBatch, 'orders' | 'by' | 'signsOnce'> & {
  orders: Iterable<Omit<DraftOrder, 'recipient'>>
}

/** The same for orders that were signed together. */
export const batchKey = ({ order }: OpenedOrder): string => `${order.sendBy} ${order.asset} ${order.currency}`

/** Makes an approved import of orders that were found on chain. Call it in a transaction. @returns its number */
export function recordOpened(store: Store, vault: Pick<Vault, 'get'>, batch: OpenedBatch): number {
  const orders = Iterator.from(batch.orders).map(({ orderId, order, line }) => ({
    orderId,
    order,
    line,
    recipient: NO_RECIPIENT,
  }))
  const number = recordBatch(store, vault, { ...batch, orders, by: 'the officers on chain', signsOnce: false })
  store.run(
    'UPDATE imports SET approvedBy = importedBy, approvedAt = importedAt, sentAt = importedAt WHERE number = ?',
    number,
  )
  return number
}

const owedKey = (order: DraftOrder['order']): string => `${order.recipientId} ${readReference(order)}`

interface RefusedPayment {
  id: string
  orderId: string
  terms: string
  /** Its line has not returned on chain yet, as far as the book knows. */
  isWaiting: number
}

/** By recipient and offer: the refused payments that no order has taken up. */
const findRefused = (store: Store): Map<string, RefusedPayment[]> =>
  Map.groupBy(
    store.all<RefusedPayment>(
      `SELECT id, orderId, terms,
         CASE WHEN runId IS NOT NULL AND orderId IN (SELECT order_id FROM fiat_orders WHERE ${AWAITS_RETURN}) THEN 1 ELSE 0 END AS isWaiting
       FROM payout_orders JOIN payments ON id = paymentId
       WHERE state = 'refused' AND id NOT IN (SELECT replaces FROM payments WHERE replaces IS NOT NULL AND state <> 'imported') ORDER BY batch`,
    ),
    ({ terms }) => owedKey(parseOrder(terms).order),
  )

/** An order that never reached the chain is named by no other. One that waits for its verdict has no money in this order. */
const findReplaced = (refused: readonly RefusedPayment[], { replaces }: DraftOrder['order']): string | undefined =>
  refused.findLast(({ orderId, isWaiting }) => orderId === replaces || !isWaiting)?.id

/** Takes a batch that nobody has approved out of the ledger. */
export function dropBatch(store: Store, number: number): void {
  store.run('DELETE FROM payout_orders WHERE batch = ?', number)
  for (const table of ['payments', 'left_out']) store.run(`DELETE FROM ${table} WHERE import = ?`, number)
  store.run('UPDATE imports SET isReplaced = 1 WHERE number = ?', number)
}

/** What the chain says of an order, as the state and reason of its payment. */
export const ORDER_STATES = {
  open: ['sent', ''],
  paid: ['paid', ''],
  returned: ['refused', 'its order was returned'],
  expired: ['refused', 'its order did not reach the chain in time'],
  overtaken: ['refused', 'another run or sale of its group came first'],
} as const

/** SQL that takes the person out of a payment. */
export const WITHOUT_PERSON = PERSONAL.map(detail => `${detail} = ''`).join(', ')

/** Removes a person from her payouts. Their amounts stay, as they do on chain. */
export function erasePayouts(store: Store, person: string): number {
  const own = 'person = ? AND id IN (SELECT paymentId FROM payout_orders)'
  return store.atomically(() => {
    for (const table of ['screenings', 'screening_decisions'])
      store.run(`DELETE FROM ${table} WHERE payment IN (SELECT id FROM payments WHERE ${own})`, personal(store, person))
    store.run('DELETE FROM left_out WHERE person = ?', personal(store, person))
    return store.run(`UPDATE payments SET ${WITHOUT_PERSON} WHERE ${own}`, personal(store, person)).changes
  })
}
