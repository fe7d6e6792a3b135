/** Moves a bridge's database into the book. Only the sender's tables stay. */
import { inputError } from '@nexus/kit/errors'
import type { Row, Store } from '@nexus/runtime/database/sqlite'
import { batchKey } from '../../payouts/record.ts'
import type { Vault } from '../../people/vault/types.ts'
import { personal } from '../../store/encryption/personal.ts'
import { personalColumns } from '../../store/encryption/personal-columns.ts'
import type { ImportRow, Payment } from '../../store/ledger.ts'
import { ledgerTables } from '../../store/ledger-tables.ts'
import { findOrders } from '../../store/orders.ts'
import { type BridgeTerms, enterOrders } from './enter-orders.ts'

/** Whoever could write these would have the bridge's key sign anything, or pay anybody. */
const OWN_TABLES = [
  'calls',
  'attempts',
  'batched_calls',
  'approved_payees',
  'handed_orders',
  'run_events',
  'run_cursor',
  'run_choices',
  'run_packs',
  'seal_key',
  'sale_outcomes',
  'sale_purchases',
]
/** The book numbers their rows itself, in the same order. Nothing refers to these numbers. */
const RENUMBERED: Record<string, string> = { payment_answers: 'number', complaint_answers: 'number', notices: 'id' }
const PAGE = 2_000

const movedTables = () => ledgerTables().filter(({ name }) => !OWN_TABLES.includes(name))

export function* eachRow(store: Store, table: string): Generator<Row> {
  for (let after = -1; ;) {
    const rows = store.all(`SELECT rowid AS moved, * FROM ${table} WHERE rowid > ? ORDER BY rowid LIMIT ${PAGE}`, after)
    yield* rows
    if (rows.length < PAGE) return
    after = Number(rows.at(-1)?.['moved'])
  }
}

/** Call it in a transaction of the book. */
export function copyBridge(own: Store, book: Store, vault: Vault, terms: BridgeTerms): void {
  for (const { name, columns } of movedTables()) {
    if (name === 'imports' || name === 'payments') continue
    const copied = columns.filter(column => column !== RENUMBERED[name])
    const target = /^journal(_batches|_doubts)?$/.test(name) ? `bridge_${name}` : name
    const insert = `INSERT OR IGNORE INTO ${target} (${copied.join(', ')}) VALUES (${copied.map(() => '?').join(', ')})`
    for (const row of eachRow(own, name)) {
      const values = copied.map(column => {
        const value = row[column] ?? null
        const isText = typeof value === 'string' || value instanceof Uint8Array
        return isText && personalColumns[name]?.includes(column) ? personal(book, value) : value
      })
      book.run(insert, ...values)
    }
  }
  book.run(
    "INSERT OR IGNORE INTO taken_orders (order_id) SELECT order_id FROM fiat_orders WHERE state IN ('open', 'sent')",
  )
  copyPayments(own, book, vault, terms)
}

function copyPayments(own: Store, book: Store, vault: Vault, terms: BridgeTerms): void {
  for (const { number, purpose, template, currency } of own.all<ImportRow>('SELECT * FROM imports'))
    book.run(
      'INSERT INTO transfer_layouts (number, wording, template, currency) VALUES (?, ?, ?, ?)',
      number,
      purpose,
      template,
      currency,
    )
  // Batch by batch, so that an order finds the refused one whose place it takes.
  for (const orders of Map.groupBy(findOrders(own, 'payment_id IN (SELECT id FROM payments)'), batchKey).values()) {
    enterOrders(book, vault, terms, orders)
    for (const one of orders.flatMap(({ paymentId }) =>
      own.all<Payment>('SELECT * FROM payments WHERE id = ?', paymentId),
    )) {
      const { id, row, part, destination, state, reason, answer } = one
      book.run(
        'INSERT INTO transfers (id, layout, row, part, destination) VALUES (?, ?, ?, ?, ?)',
        id,
        one.import,
        row,
        part,
        destination,
      )
      book.run(
        'UPDATE payments SET state = ?, reason = ?, answer = ? WHERE id = ?',
        state,
        personal(book, reason),
        answer,
        id,
      )
    }
  }
}

/** @throws NexusError `which-database` if the book lacks a sale or payment of the bridge's database */
export function requireCopied(own: Store, book: Store, place: string): void {
  for (const table of ['sales', 'payments'])
    for (const { id = null } of eachRow(own, table))
      if (!book.get(`SELECT id FROM ${table} WHERE id = ?`, id))
        throw inputError(
          'which-database',
          `${place} has ${table} that the book lacks, such as ${id}: name the database and the "book" that this bridge used last`,
        )
}

/** Deletes what the book has taken over. @returns whether there was anything */
export const emptyBridge = (own: Store): boolean =>
  own.atomically(() => movedTables().reduceRight((sum, { name }) => sum + own.run(`DELETE FROM ${name}`).changes, 0)) >
  0
