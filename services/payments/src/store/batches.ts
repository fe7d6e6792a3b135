/** Payouts on chain in the ledger. A batch of orders is an import, and each order is a payment that is in no file. */
import type { Asset } from '@nexus/actions/asset'
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import type { Order, Recipient } from '../formats/orders/order.ts'
import { findImportClock } from './calendar.ts'

/** `payout_orders` has only what the chain shows anyone. It outlives an erased payout, which the chain would otherwise bring back. */
export const payoutsMigration = `
  CREATE TABLE payout_batches (import INTEGER PRIMARY KEY, terms TEXT NOT NULL, signatures TEXT, approval TEXT) STRICT;
  CREATE TABLE payout_orders (
    orderId TEXT PRIMARY KEY, paymentId TEXT NOT NULL, batch INTEGER NOT NULL, terms TEXT NOT NULL, isOpened INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX payout_orders_batch ON payout_orders (batch)`

export interface BatchTerms {
  /** Says what paying no decimals leaves unpaid. */
  rounding?: string | undefined
  /** Say which other money got no order. */
  leftOwed?: string[] | undefined
  chainId: number
  contract: Hex
  asset: Asset
  /** False for a contract of an earlier release, which takes one signature for each order. */
  signsOnce: boolean
  /** What a token cost at the last sale to one of these people, such as `129.50 KES`. */
  saleRate?: string | undefined
  /** How far the book's calendar was ahead of the machine's, which dates the import. */
  aheadMs?: number | undefined
}

export interface Batch extends BatchTerms {
  number: number
  /** The initiator's. Null until she has signed. */
  signatures: Hex[] | null
  /** The approver's signature. */
  approval: Hex | null
}

export interface DraftOrder {
  orderId: Hex
  recipient: Recipient
  order: Order
  /** Its place in a run. A single order has none. */
  line?: { runId: Hex; number: number; origin: Hex } | undefined
}

export function findBatch(store: Store, number: number): Batch | undefined {
  const found = store.get<{ terms: string; signatures: string | null; approval: Hex | null }>(
    'SELECT * FROM payout_batches WHERE import = ?',
    number,
  )
  return (
    found && {
      ...JSON.parse(found.terms),
      number,
      signatures: JSON.parse(found.signatures ?? 'null'),
      approval: found.approval,
    }
  )
}

/** @throws NexusError `no-such-import` */
export function requireBatch(store: Store, number: number): Batch {
  const batch = findBatch(store, number)
  if (!batch) throw inputError('no-such-import', `import ${number} has no payouts on chain`, { number })
  return batch
}

/** A time of an import, by the book's calendar. */
export function toBookTime(store: Store, number: number, at: string): string {
  const aheadMs = findBatch(store, number)?.aheadMs ?? findImportClock(store, number)
  return aheadMs ? new Date(Date.parse(at) + aheadMs).toISOString() : at
}

/** A payout on chain leaves only through its order. @throws NexusError `paid-by-order` */
export function refuseBatch(store: Store, number: number): void {
  if (!findBatch(store, number)) return
  throw inputError(
    'paid-by-order',
    `import ${number} has payouts on chain: they leave only as orders that both officers sign`,
    { number },
  )
}

export const alteredRow = (number: number, row?: number) =>
  inputError(
    'outdated',
    `${row ? `row ${row}` : 'the run'} of import ${number} was changed in the book, or names another provider. Prepare the orders again`,
    { number },
  )

export const bigintJson = (value: unknown): string =>
  JSON.stringify(value, (_, one) => (typeof one === 'bigint' ? `${one}` : one))

export function parseOrder(terms: string): DraftOrder {
  const draft = JSON.parse(terms)
  return { ...draft, order: { ...draft.order, assets: BigInt(draft.order.assets), amount: BigInt(draft.order.amount) } }
}

export type BatchOrder = DraftOrder & { row: number; isPending: boolean }

const ROWS_AT_ONCE = 2_000

const KINDS = { all: '', lines: 'AND runId IS NOT NULL', single: 'AND runId IS NULL' }

/** In the order of their rows. Single orders come before lines. */
export function* eachOrder(store: Store, number: number, kind: keyof typeof KINDS = 'all'): Generator<BatchOrder> {
  for (let after = 0; ;) {
    const rows = store.all<{ terms: string; row: number; isOpened: number; state: string }>(
      `SELECT terms, row, isOpened, state FROM payments JOIN payout_orders ON paymentId = id
       WHERE import = ? AND row > ? ${KINDS[kind]} ORDER BY row LIMIT ${ROWS_AT_ONCE}`,
      number,
      after,
    )
    for (const { terms, row, isOpened, state } of rows) {
      yield { ...parseOrder(terms), row, isPending: isOpened === 0 && state !== 'refused' }
      after = row
    }
    if (rows.length < ROWS_AT_ONCE) return
  }
}

/** Batches with orders that are not on chain: `imported` ones wait for the officers, `sent` ones for a transaction. */
export const listPending = (store: Store, state: 'imported' | 'sent'): number[] =>
  store
    .all<{ batch: number }>(
      'SELECT DISTINCT batch FROM payout_orders JOIN payments ON id = paymentId WHERE isOpened = 0 AND state = ? ORDER BY batch',
      state,
    )
    .map(({ batch }) => batch)

/** The orders whose people the desk has texted, or will once they are paid. It may run on another computer. */
export const findTextedOrders = (store: Store): Set<Hex> =>
  new Set(
    store
      .all<{ orderId: Hex }>(
        `SELECT orderId FROM payout_orders LEFT JOIN desk_imports ON import = batch LEFT JOIN sms ON sms.id = paymentId || ':paid'
         WHERE (sms.id IS NULL AND texts IS NOT NULL) OR (sms.state = 'sent' AND sms.file IS NULL)`,
      )
      .map(({ orderId }) => orderId),
  )
