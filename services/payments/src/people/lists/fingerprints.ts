/** A fingerprint stands for a row of a list, wherever the row stands and however a spreadsheet has spelled its cells. */
import { hash } from 'node:crypto'
import { readPhone } from '@nexus/kit/destination'
import { currencyDecimals, listReadings } from '../../formats/currency.ts'
import { personKey, phoneId, plainText, withoutZeros } from '../../formats/same-person.ts'
import { isBank, type Template } from '../../formats/template.ts'
import { readNationalId } from '../register/identity.ts'
import { hasNoIds } from './header.ts'
import type { Cell, Table, TableRow } from './people-table.ts'

/** Whether each number stands for one person. A list of members without IDs has its column of phones in their place. */
export function lacksIds({ header: { mapping, places }, template }: Table): boolean {
  const [place] = places.person
  return hasNoIds(mapping, template) || (place !== undefined && place === places.phone[0])
}

/** Returns the same for each spelling of a phone number, also of a wrong one. */
export function phoneKey(text: string, template: Template): string {
  const number = isBank(template) ? undefined : readPhone(text, template.country)
  return number && 'to' in number ? number.to : withoutZeros(text.replace(/[\s'().,+-]/g, ''))
}

/** Returns the same for each spelling of an account. */
export const accountKey = (text: string): string => withoutZeros(text.replace(/[\s'.-]/g, '').toUpperCase())

/** Returns the ID of a row as the reader gives it, without its cooperative. */
export const readId = (table: Table, cell: Cell): string =>
  lacksIds(table) && !hasNoIds(table.header.mapping, table.template)
    ? phoneId(phoneKey(cell('phone'), table.template))
    : cell('person')

function amountKey(text: string, { currency }: Template): string {
  const readings = listReadings(text, currency)
  // 4.500 has two readings, and in a currency without thousandths the reader takes it only as the second.
  return (currencyDecimals(currency) < 3 ? readings.slice(-1) : readings).join() || text
}

/** Returns the last digits of a row's number. A fingerprint begins with them, so that most rows of a long list need no hash. */
function readTail(cell: Cell, template: Template): string {
  const text = cell('phone') || accountKey(cell('account'))
  const digits = (/[e.]/i.test(text) ? phoneKey(text, template) : text).replace(/\D/g, '')
  return digits.slice(-4).padStart(4, '0')
}

/** Ledgers hold hashes of this form, so it must never change. It is shown to nobody. */
const toHashed = (said: TableRow['said']): string =>
  said
    .map(
      ({ column, text }) =>
        `"${column.length > 40 ? `${column.slice(0, 40)}…` : column}" ${text ? `says "${text}"` : 'is empty'}`,
    )
    .sort()
    .join(', ')

const digest = (cells: readonly string[], said: TableRow['said']): string =>
  hash('sha256', JSON.stringify([...cells, toHashed(said)]), 'base64')

function hashAsRead(table: Table, { cell, said }: TableRow): string {
  const { template } = table
  const cells = [
    lacksIds(table) ? '' : personKey(cell('person')),
    plainText(cell('name')),
    phoneKey(cell('phone'), template),
    accountKey(cell('account')),
    amountKey(cell('amount'), template),
    plainText(cell('place')),
    readNationalId(cell('nationalId')),
  ]
  return digest(cells, said)
}

const TYPED = ['person', 'name', 'phone', 'account', 'amount', 'place', 'nationalId'] as const

/**
 * Equal rows are told apart by their order and their number, so that leaving out a copy never leaves out the only one.
 * @param tails selects the rows that get a fingerprint of their cells as they are read
 * @param withTyped also gives each row the fingerprint that releases up to 0.5.0 stored, which is of its cells as they are typed
 * @returns the row of each fingerprint
 */
function scan(table: Table, tails: ReadonlySet<string>, withTyped: boolean): Map<string, number> {
  const equal = new Map<string, number[]>()
  const add = (key: string, row: number) => equal.get(key)?.push(row) ?? equal.set(key, [row])
  table.eachOriginalRow(one => {
    if (withTyped) add(digest(TYPED.map(one.cell), one.said), one.row)
    const tail = readTail(one.cell, table.template)
    if (tails.has(tail)) add(`${tail}:${hashAsRead(table, one)}`, one.row)
  })
  return new Map(
    [...equal].flatMap(([key, rows]) => rows.map((row, n) => [`${key} ${n + 1}/${rows.length}`, row] as const)),
  )
}

/** Returns the fingerprints of these rows, by row. */
export function takeFingerprints(table: Table, rows: ReadonlySet<number>): Map<number, string> {
  if (rows.size === 0) return new Map()
  const tails = new Set<string>()
  table.eachOriginalRow(({ row, cell }) => rows.has(row) && tails.add(readTail(cell, table.template)))
  return new Map(
    scan(table, tails, false)
      .entries()
      .flatMap(([fingerprint, row]) => (rows.has(row) ? [[row, fingerprint] as const] : [])),
  )
}

/** Returns a function that gives the row of one of these fingerprints, or undefined if the table does not have it. */
export function rowFinder(
  table: Table,
  kept: readonly { fingerprint: string }[],
): (one: { fingerprint: string }) => number | undefined {
  const tails = new Set(kept.map(({ fingerprint }) => /^(\d{4}):/.exec(fingerprint)?.[1] ?? ''))
  const rows = kept.length === 0 ? undefined : scan(table, tails, tails.has(''))
  return ({ fingerprint }) => rows?.get(fingerprint)
}
