/**
 * The columns and types of https://docs.pawapay.io/dashboard/finances/statements. That page gives no format of dates, and does not say
 * whether debits have a sign, so the usual forms are read.
 */

import { gunzipSync } from 'node:zlib'
import { scaleDecimal } from '@nexus/kit/decimal'
import { excerpt, Refusal } from '@nexus/kit/refusal'
import { type DateOrder, dateOrderOf, readDate } from '@nexus/kit/tables/dates'
import { findColumns, requireColumns } from '@nexus/kit/tables/header'
import { tidy } from '@nexus/kit/tables/list'
import { type DecimalMark, decimalMarkOf, plainNumber } from '@nexus/kit/tables/numbers'
import { readRecords } from '@nexus/kit/tables/records'
import { type MovementKind, replyText, type Statement } from '@nexus/payments/provider'

export const MAX_STATEMENT_BYTES = 256 * 1024 * 1024
/** Of `change` and `balance`: a fee can be a fraction of a cent. */
export const DECIMALS = 4

export interface StatementRow {
  row: number
  atMs: number
  id: string
  type: string
  kind: MovementKind
  receipt: string
  change: bigint
  /** After it. */
  balance: bigint
}

export interface Rows {
  /** Oldest first. */
  rows: StatementRow[]
  unread: Statement['unread']
}

const letters = (text: string) => text.toLowerCase().replace(/\(utc\)|[^a-z]/g, '')
const optional = (...names: string[]) => ({ names: names.map(letters), spellings: [letters] })
const required = (...names: string[]) => ({
  ...optional(...names),
  ifMissing: `the column "${names[0]}" is missing: give the file of Finances, Statements, Export statement in pawaPay's dashboard`,
})
const COLUMNS = {
  date: required('Creation Date'),
  id: required('Transaction ID'),
  amount: required('Amount'),
  currency: required('Currency'),
  type: required('Type', 'Transaction type'),
  balance: required('Balance'),
  receipt: optional('Financial Transaction ID'),
}
type Cells = Record<keyof typeof COLUMNS, string> & { line: number }

const KINDS: readonly (readonly [RegExp, MovementKind])[] = [
  [/^deposit$/, 'deposit'],
  [/^payout$/, 'payout'],
  [/^refund$/, 'refund'],
  [/^failed(payoutrefund|refundreversal)$/, 'reversal'],
  [/^(pawapay)?(deposit|payout|refund)(passthrough)?fee$/, 'fee'],
  [/^topup$/, 'top-up'],
  [/^withdrawal$/, 'withdrawal'],
]
const DEBITS: readonly MovementKind[] = ['payout', 'refund', 'fee', 'withdrawal']

/** @throws Refusal */
export function readRows(bytes: Uint8Array, currency: string): Rows {
  const cells = readCells(replyText(unpack(bytes)))
  if (cells.length > 0 && !cells.some(one => one.currency === currency))
    throw new Refusal('no-statement', `no row is in ${currency}: export the statement of that wallet`)
  const order = dateOrderOf(cells)
  const mark = decimalMarkOf(
    cells.flatMap(({ amount, balance, line }) => [amount, balance].map(value => ({ value, line }))),
  )
  const read: Rows = { rows: [], unread: [] }
  for (const one of cells) {
    const row = one.currency === currency ? readRow(one, order, mark) : `its currency is not ${currency}`
    if (typeof row === 'string') read.unread.push({ row: one.line, problem: row })
    else read.rows.push(row)
  }
  const { rows, unread } = withSigns(read)
  const isOldestFirst = countLinks(rows) > countLinks(rows.toReversed())
  return { rows: (isOldestFirst ? rows : rows.toReversed()).toSorted((a, b) => a.atMs - b.atMs), unread }
}

const countLinks = (rows: readonly StatementRow[]): number =>
  rows.filter(({ balance, change }, n) => rows[n - 1]?.balance === balance - change).length

function unpack(bytes: Uint8Array): Uint8Array {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes
  try {
    return gunzipSync(bytes, { maxOutputLength: MAX_STATEMENT_BYTES })
  } catch {
    throw new Refusal('not-a-table', 'this packed file is cut off or too large: download it again')
  }
}

function readCells(text: string): Cells[] {
  const header = requireColumns(findColumns(text, COLUMNS), COLUMNS)
  const all: Cells[] = []
  readRecords(text, header, (fields, line) => {
    const cell = (column: keyof typeof COLUMNS) => tidy(fields[header.places.get(column) ?? -1])
    const isHeader = letters(cell('balance')) === 'balance'
    const isTotalOrNote = !/^\d/.test(cell('date')) && cell('id') + cell('type') === ''
    if (isHeader || isTotalOrNote) return
    const currency = cell('currency').toUpperCase()
    // A spreadsheet's money format repeats the currency.
    const money = (column: 'amount' | 'balance') =>
      cell(column).replace(/ ?([A-Z]{3}) ?/, (whole, code) => (code === currency ? '' : whole))
    all.push({
      line,
      date: cell('date'),
      id: cell('id').toLowerCase(),
      amount: money('amount'),
      currency,
      type: cell('type'),
      balance: money('balance'),
      receipt: cell('receipt'),
    })
  })
  return all
}

/** A problem quotes no cell: in a shifted row, that can be a phone number. */
function readRow(cells: Cells, order: DateOrder | null, mark: DecimalMark): StatementRow | string {
  const { line: row, id, receipt } = cells
  const atMs = readTime(cells.date, order)
  const change = readAmount(cells.amount, mark)
  const balance = readAmount(cells.balance, mark)
  if (atMs === null) return 'its date cannot be read'
  if (change === null) return 'its amount cannot be read'
  if (balance === null) return 'its balance cannot be read'
  const word = letters(cells.type)
  const kind = KINDS.find(([form]) => form.test(word))?.[1] ?? 'unknown'
  return { row, atMs, id, type: excerpt(cells.type), kind, receipt, change, balance }
}

function readAmount(text: string, mark: DecimalMark): bigint | null {
  const number = plainNumber(text.replace(/^\((.+)\)$|^(.+)-$/, '-$1$2'), mark)
  return number !== null && /^-?\d+(\.\d{1,4}0*)?$/.test(number) ? scaleDecimal(number, DECIMALS) : null
}

const TIME = /[T ](\d\d?):([0-5]\d)(?::([0-5]\d))?(?:[.,]\d+)? ?(?:([ap])m|z|utc|gmt|([+-])(\d\d):?(\d\d))?$/i

/** In UTC, unless it has an offset. */
function readTime(text: string, order: DateOrder | null): number | null {
  const day = readDate(text, order)
  if (day?.kind !== 'day') return null
  const [, hour = 0, minute = 0, second = 0, half, sign, zoneHours = 0, zoneMinutes = 0] = TIME.exec(text) ?? []
  const hours = half ? (Number(hour) % 12) + (half.toLowerCase() === 'p' ? 12 : 0) : Number(hour)
  const offset = (sign === '-' ? -1 : 1) * (Number(zoneHours) * 60 + Number(zoneMinutes))
  return (((day.position * 24 + hours) * 60 + Number(minute) - offset) * 60 + Number(second)) * 1000
}

/** In a file without signs, the type tells a debit. For an unknown type, only the balance before it can. */
function withSigns(read: Rows): Rows {
  if (read.rows.some(({ change }) => change < 0n)) return read
  const balances = new Set(read.rows.map(({ balance }) => balance))
  const signed: Rows = { rows: [], unread: [...read.unread] }
  for (const one of read.rows) {
    const { row, kind, change, balance } = one
    const isDebit = kind === 'unknown' ? balances.has(balance + change) : DEBITS.includes(kind)
    if (kind === 'unknown' && change !== 0n && isDebit === balances.has(balance - change))
      signed.unread.push({ row, problem: 'nothing shows whether this money came in or went out' })
    else signed.rows.push({ ...one, change: isDebit ? -change : change })
  }
  return signed
}
