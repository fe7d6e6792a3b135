import { Refusal } from '@nexus/kit/refusal'
import { plainName } from '@nexus/kit/tables/dialect'
import { dialectOf } from '@nexus/kit/tables/header'
import { readRecords } from '@nexus/kit/tables/records'
import { tableText } from '@nexus/kit/tables/table-text'
import type { Store } from '@nexus/runtime/database/sqlite'
import { plainText } from '../../formats/same-person.ts'
import { paysCash } from '../../formats/template.ts'
import { type Change, hear, sourceOf } from '../../store/heard.ts'
import { importOf, type Payment } from '../../store/ledger.ts'
import { isHeldByCell, overrulesProof } from '../cash/answers.ts'

const COLUMNS = ['payment', 'result', 'reason', 'by', 'approved by']

/** Whether a table is meant to hold decisions, even if a column is missing. */
export const isDecisions = (text: string): boolean =>
  Boolean(
    dialectOf(
      text,
      names => ['payment', 'result'].every(name => names.includes(name)) && names.some(name => name.endsWith('by')),
    ),
  )

export interface Decided {
  changed: number
  known: number
  /** Rows that cannot be used, and payments that somebody must look at. */
  problems: string[]
  imports: number[]
}

/**
 * Takes over what two people found out about payments that no answer settles. A row counts once: to change a decision, add another row.
 * @param reasonOf how much of a reason the ledger may keep: it can name the person who is paid
 * @param paymentFor finds a payment that a row names by its account
 * @param onUnusable gets the problem of each row that has no effect
 * @throws Refusal if the file is no such table
 */
export function takeDecisions(
  store: Store,
  bytes: Uint8Array,
  reasonOf = (reason: string): string => reason,
  paymentFor?: (account: string) => string | undefined,
  onUnusable?: (problem: string) => void,
): Decided {
  const text = tableText(bytes)
  const dialect = dialectOf(text, names => COLUMNS.every(name => names.includes(name)))
  if (!dialect) throw new Refusal('no-column', `decisions need the columns ${COLUMNS.join(', ')}`)
  const decided: Decided = { changed: 0, known: 0, problems: [], imports: [] }
  let names: string[] | undefined
  readRecords(text, dialect, (fields, row) => {
    if (!names) {
      names = fields.map(plainName)
      return
    }
    const cells = COLUMNS.map(name => (fields[names?.indexOf(name) ?? -1] ?? '').trim())
    const [named = '', result = '', reason = '', by = '', approvedBy = ''] = cells
    const payment = paymentFor?.(named) ?? named
    const source = sourceOf(new TextEncoder().encode(JSON.stringify(cells)))
    const change = decide(store, { payment, result, reason, by, approvedBy }, source, reasonOf)
    if (typeof change === 'string') {
      decided.problems.push(`row ${row}: ${change}`)
      onUnusable?.(`row ${row}: ${change}`)
      return
    }
    if (change.hasMoved) decided.changed++
    else decided.known++
    if (change.problem !== null) decided.problems.push(change.problem)
    if (!decided.imports.includes(change.import)) decided.imports.push(change.import)
  })
  return decided
}

export type Decision = Record<'payment' | 'result' | 'reason' | 'by' | 'approvedBy', string>

/**
 * Records what two people found out about one payment.
 * @param source names the decision: the same one again says nothing new
 * @returns what changed, or why the decision cannot be used
 */
export function decide(
  store: Store,
  { payment: id, result: written, reason, by, approvedBy }: Decision,
  source: string,
  reasonOf = (reason: string): string => reason,
): (Change & { import: number }) | string {
  const result = written.toLowerCase()
  const payment = store.get<Payment>('SELECT * FROM payments WHERE id = ? AND part IS NOT NULL', id.toUpperCase())
  if (!payment) return 'this ledger sent no payment with this ID'
  if (result !== 'paid' && result !== 'unpaid') return 'the result must be "paid" or "unpaid"'
  if (!reason) return 'the reason is missing'
  if (!by || !approvedBy || plainText(by) === plainText(approvedBy))
    return 'it takes two different people, in "by" and "approved by"'
  if (result === 'unpaid' && paysCash(importOf(store, payment.import).layout)) {
    if (isHeldByCell(store, payment.id))
      return 'its cell can still pay this voucher: have it handed back, or close the cell first'
    if (overrulesProof(store, payment.id, source))
      return `its cell has reported this voucher as paid. If the household still disputes that, first record its reason: nexus pay cash complain ${payment.id}`
  }
  const said = result === 'paid' ? 'found paid' : 'found unpaid'
  const change = hear(store, payment.id, { said, source, reason: reasonOf(`${reason} (${by}, ${approvedBy})`) })
  return { ...change, import: payment.import }
}
