import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { bookNowMs } from '../../store/calendar.ts'
import { causeOfFailure } from '../causes.ts'
import { addEvent } from '../events.ts'
import { insertRow, updateRow } from '../rows.ts'
import { updateStatus } from '../status.ts'
import { type Sale, type SaleState, saleStates } from './sale-types.ts'

type Amount = 'sumAmount' | 'sumAssets' | 'priceAmount' | 'priceAssets' | 'paidAmount'
type LaterAmount = 'totalAmount' | 'grossAmount' | 'subsidyAmount'
type SaleRow = Omit<Sale, Amount | LaterAmount> & Record<Amount, string> & Record<LaterAmount, string | null>

const toSale = (row: SaleRow): Sale => ({
  ...row,
  sumAmount: BigInt(row.sumAmount),
  sumAssets: BigInt(row.sumAssets),
  priceAmount: BigInt(row.priceAmount),
  priceAssets: BigInt(row.priceAssets),
  paidAmount: BigInt(row.paidAmount),
  totalAmount: BigInt(row.totalAmount ?? row.sumAmount),
  grossAmount: row.grossAmount ? BigInt(row.grossAmount) : null,
  subsidyAmount: row.subsidyAmount ? BigInt(row.subsidyAmount) : null,
})

/** @param where SQL, which may end with an order and a limit */
export const findSales = (store: Store, where: string, ...values: (string | number)[]): Sale[] =>
  store.all<SaleRow>(`SELECT * FROM sales WHERE ${where}`, ...values).map(toSale)

/** Oldest first. */
export const policySales = (store: Store, policy: string): Sale[] =>
  findSales(store, 'policy = ? ORDER BY attempt', policy)

export function addSale(store: Store, sale: Sale): void {
  const { id, policy, state, soldBy = '' } = sale
  store.atomically(() => {
    insertRow(store, 'sales', sale)
    if (!policy) return
    const atMs = sale.createdMs ?? sale.sinceMs
    addEvent(store, { policy, sale: id, kind: state, officer: soldBy, atMs })
    updateStatus(store, policy, policySales(store, policy), atMs)
  })
}

export type Change = Partial<Sale>

/** What the book keeps of a sale's step into another state. */
function stampStep(sale: Sale, { state, paidAmount, reason = '' }: Change, atMs: number): Change {
  const facts: Change = paidAmount ? { paidMs: sale.paidMs ?? atMs } : {}
  if (state === 'paid') facts.cause = ''
  if (state === 'covered') facts.boughtMs = atMs
  if (state === 'refunded') facts.refundedMs = atMs
  if (state === 'refunding' && sale.state === 'refunded') facts.refundedMs = null
  else if (state === 'refunding' || state === 'declined') facts.cause = causeOfFailure(reason)
  return facts
}

/** Changes a sale and its policy, unless the sale has left the state in which it was read. A new state is due at once. */
export function changeSale(store: Store, sale: Sale, change: Change, nowMs: number): boolean {
  const { id, policy } = sale
  const { state = sale.state } = change
  const write = (fields: Change) =>
    updateRow(store, 'sales', { id, state: sale.state }, 'reason' in fields ? { lack: '', ...fields } : fields)
  if (state === sale.state) return write(change)
  const step = { reason: '', sinceMs: nowMs, dueMs: nowMs, heard: '', ...change }
  if (!policy) return write(step)
  return store.atomically(() => {
    const atMs = bookNowMs(store, nowMs)
    const all = { ...stampStep(sale, change, atMs), ...step }
    if (!write(all)) return false
    addEvent(store, { policy, sale: id, kind: state, reason: all.cause ?? '', atMs })
    updateStatus(store, policy, policySales(store, policy), atMs)
    return true
  })
}

/** She has neither a cover nor a claim, so she may be asked again. */
export const isEnded = ({ state }: Sale): boolean => state === 'declined' || state === 'refunded'

export const total = (sales: readonly Sale[], field: Amount): bigint =>
  sales.reduce((sum, sale) => sum + sale[field], 0n)

export function countSales(store: Store): Record<SaleState, number> {
  const rows = store.all<{ state: SaleState; count: number }>(
    'SELECT state, count(*) AS count FROM sales GROUP BY state',
  )
  const countIn = (state: SaleState) => Number(rows.find(row => row.state === state)?.count ?? 0)
  return Object.fromEntries(saleStates.map(state => [state, countIn(state)])) as Record<SaleState, number> // it has each
}

/** The covers that have a sale. It takes one step in the index for each. */
export function listSoldCovers(store: Store): Hex[] {
  const after = (cover: string) =>
    store.get<{ cover: Hex }>('SELECT cover FROM sales WHERE cover > ? ORDER BY cover LIMIT 1', cover)?.cover
  const covers: Hex[] = []
  for (let cover = after(''); cover; cover = after(cover)) covers.push(cover)
  return covers
}

const MAX_CLOCK_SKEW_MS = 3_600_000

/** A clock that was ahead would book premiums in a later month. It may be behind now, so no date moves before its sale began. */
export function correctSaleDates(store: Store, machineMs: number): void {
  const nowMs = bookNowMs(store, machineMs)
  store.atomically(() => {
    for (const date of ['paidMs', 'boughtMs', 'refundedMs'] as const)
      for (const sale of findSales(store, `createdMs <= ? AND ${date} > ?`, nowMs, nowMs + MAX_CLOCK_SKEW_MS))
        changeSale(store, sale, { [date]: nowMs }, machineMs)
  })
}
