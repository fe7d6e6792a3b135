import { hasExtraCells, tidy, visitRows } from '@nexus/kit/tables/list'
import { Refusal } from '@nexus/kit/tables/refusal'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import { textTable } from '@nexus/kit/tables/table'
import { withoutDirection } from '@nexus/kit/tables/words'
import { latinDigits, plainWords } from '../../formats/letters.ts'
import type { Template } from '../../formats/template.ts'
import type { Column } from './columns.ts'
import { type Header, NAME_PARTS } from './header.ts'
import { reviewReader } from './review.ts'
import { requireSettled } from './settle-columns.ts'
import type { ListSheet } from './sheets.ts'
import { warnOfUnread } from './unread-columns.ts'

const MAX_PEOPLE = 1_000_000

/** The text of a row in a column; empty if there is no such column. */
export type Cell = (column: Column) => string

/** What the officer typed in place of a cell. */
export interface Correction {
  row: number
  column: Column
  value: string
}

export interface TableChoices {
  amount?: string | undefined
  corrections?: readonly Correction[] | undefined
  /** Rows that are read as if the file did not have them. */
  leftOut?: readonly number[] | undefined
}

/** A row, which is valid only while it is visited. */
export interface TableRow {
  row: number
  cell: Cell
  /** Of a column that the list may have several times. */
  cells(column: Column): string[]
  /** The cell with its own digits and signs. */
  written: Cell
  /** The form's own ID in Kobo or ODK, or empty. A form that was sent twice has it twice. */
  submission?: string
  /** Why it is not paid, whatever its cells say. */
  held: { kind: 'not approved' | 'left out' | 'wrong amount'; problem: string } | null
}

export interface Table {
  header: Header
  /** About columns and statuses that are not understood. */
  findWarnings?(): ListWarning[]
  /** It can be called again: a list of many people must not be in memory as a whole. */
  eachRow(visit: (row: TableRow) => void): void
}

const NUMBERS: ReadonlySet<Column> = new Set([
  'phone',
  'account',
  'amount',
  'multiplier',
  'bank',
  'clearing',
  'birthDate',
  'verification',
])

/** The rows of a sheet by their columns. @throws Refusal */
export function readTable({ text, header, hiddenRows }: ListSheet, template: Template, choices: TableChoices): Table {
  if (!header)
    throw new Refusal(
      'no-column',
      'there is no header: the first row names the columns, such as id, name, phone and amount',
    )
  requireSettled(text, header, template, choices.amount)
  const { places } = header
  const corrections = Map.groupBy(choices.corrections ?? [], ({ row }) => row)
  const leftOut = new Set(choices.leftOut)
  const review = reviewReader(header, text)
  const submissionPlace = header.names.findIndex(name => /^(_uuid|(meta[-/])?instanceID)$/.test(name))
  const hasParts = NAME_PARTS.some(part => places[part].length > 0)
  let fields: readonly string[] = []
  let corrected: readonly Correction[] | undefined
  const correction = (column: Column) => corrected?.findLast(one => one.column === column)?.value
  const own = (column: Column) => clean(fields[places[column][0] ?? -1], column)
  const typedIn = (column: Column) => correction(column) ?? (column === 'amount' ? choices.amount : undefined)
  const written: Cell = column => typedIn(column) ?? fields[places[column][0] ?? -1] ?? ''
  const cell: Cell = column => {
    const typed = typedIn(column)
    if (typed !== undefined) return clean(typed, column)
    return column === 'name' && hasParts ? joinName(own) : own(column)
  }
  const cells = (column: Column) =>
    correction(column) === undefined ? places[column].map(place => clean(fields[place], column)) : [cell(column)]
  const held = (row: number): TableRow['held'] => {
    const problem = review(fields, row)
    if (problem !== null) return { kind: 'not approved', problem }
    if (hiddenRows.has(row))
      return {
        kind: 'left out',
        problem: 'the row is hidden, perhaps by a filter: show it if this person is to be paid',
      }
    if (!isShifted(fields, header)) return null
    return {
      kind: 'wrong amount',
      problem: 'the row has more cells than the header: put quotes around a cell such as "4,500"',
    }
  }
  return {
    header,
    findWarnings: () => [...warnOfUnread(text, header, template, review.places), ...review.listWarnings()],
    eachRow(visit) {
      visitRows(textTable(text), header, { noun: 'people', maxRows: MAX_PEOPLE }, (record, row) => {
        if (leftOut.has(row)) return
        fields = record
        corrected = corrections.get(row)
        visit({ row, cell, cells, written, held: held(row), submission: fields[submissionPlace] ?? '' })
      })
    },
  }
}

function clean(field: string | undefined, column: Column): string {
  if (!field) return ''
  const text = tidy(field).replace(/[\s\p{Cc}]+/gu, ' ')
  // The ID stays as it is, because the payment's ID follows from it.
  return NUMBERS.has(column) ? latinDigits(text) : column === 'person' ? text : withoutDirection(text).trim()
}

/** Adds the parts that the name does not have yet. */
function joinName(cell: Cell): string {
  const name = cell('name')
  const [given, middle, family] = NAME_PARTS.map(cell).map(part =>
    name !== '' && plainWords(part) !== '' && ` ${plainWords(name)} `.includes(` ${plainWords(part)} `) ? '' : part,
  )
  return (given ? [given, middle, name, family] : [name, middle, family]).filter(Boolean).join(' ')
}

/** Whether a delimiter inside a cell has split it: `4,500` without quotes would be paid as 4. */
function isShifted(fields: readonly string[], header: Header): boolean {
  const { delimiter, names, places } = header
  if (fields.length <= names.length || (delimiter !== ',' && delimiter !== ' ')) return false
  const [place = -2] = places.amount
  return hasExtraCells(fields, header) || /^\s*\d{1,3} \d{2,3}(\.\d+)?$/.test(`${fields[place]} ${fields[place + 1]}`)
}
