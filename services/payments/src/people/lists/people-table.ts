import { readPhone } from '@nexus/kit/destination'
import { excerpt, Refusal } from '@nexus/kit/refusal'
import { findLabels } from '@nexus/kit/tables/header-words'
import { describeHeading, followHeadings } from '@nexus/kit/tables/headings'
import { hasExtraCells, tidy, visitRows } from '@nexus/kit/tables/list'
import { createSplitCheck, SPLIT_AMOUNT } from '@nexus/kit/tables/list-amounts'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import { recordsBelow } from '@nexus/kit/tables/table'
import { withoutDirection } from '@nexus/kit/tables/words'
import { latinDigits, plainWords } from '../../formats/letters.ts'
import { phoneId } from '../../formats/same-person.ts'
import { isBank, paysPhones, type Template } from '../../formats/template.ts'
import type { Column } from './columns.ts'
import { type Header, hasNoIds, NAME_PARTS } from './header.ts'
import type { Problem } from './problem.ts'
import { listTable } from './records.ts'
import { explain, openStatusCheck } from './review.ts'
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

/** The correction by which an officer says that a row counts, although it has a remark or an unknown status. */
export const release = (row: number): Correction => ({ row, column: 'status', value: 'active' })
export const isRelease = ({ row, column, value }: Correction): boolean =>
  column === 'status' && value === release(row).value

export interface TableChoices {
  amount?: string | undefined
  ignoreColumn?: readonly string[] | undefined
  /** The column of amounts was chosen by its header, and not by the officer. */
  isAmountGuessed?: boolean | undefined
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
  held: Omit<Problem, 'row'> | null
  /** Its remarks and unusual statuses with their headers, whether or not they hold it. */
  remark: string
  /** The same as data. */
  said: readonly { column: string; text: string }[]
}

export interface Table {
  header: Header
  /** About columns and statuses that are not understood. */
  findWarnings?(): ListWarning[]
  /** It can be called again: a list of many people must not be in memory as a whole. */
  eachRow(visit: (row: TableRow) => void): void
  /** The rows as the file has them, before the officer's changes. */
  eachOriginalRow(visit: (row: TableRow) => void): void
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
export function readTable(
  { text, header, hiddenRows, isWorkbook }: ListSheet,
  template: Template,
  choices: TableChoices,
): Table {
  if (!header)
    throw new Refusal(
      'no-column',
      'there is no header: the first row names the columns, such as id, name, phone and amount',
    )
  const absent = choices.ignoreColumn?.find(name => name && findLabels(header.names, [name]).includes(-1))
  if (absent) throw new Refusal('no-column', `no column is called "${excerpt(absent)}": spell it as in the header`)
  requireSettled(text, header, template, choices)
  const { places } = header
  const corrections = Map.groupBy(choices.corrections ?? [], ({ row }) => row)
  const leftOut = new Set(choices.leftOut)
  const eachRecord = recordsBelow(listTable(text), header)
  const statuses = openStatusCheck(header, eachRecord)
  /** The columns that have said something of a row. */
  const remarked = new Set<string>()
  const isSplit = createSplitCheck(header, eachRecord, isWorkbook ? -1 : (places.amount[0] ?? -1))
  const isByNumber = hasNoIds(header.mapping, template)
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
    if (column === 'person' && isByNumber) return idOfNumber(cell, template)
    return column === 'name' && hasParts ? joinName(own) : own(column)
  }
  const cells = (column: Column) =>
    correction(column) === undefined ? places[column].map(place => clean(fields[place], column)) : [cell(column)]
  const judge = (row: number, heading: number | undefined): Pick<TableRow, 'held' | 'remark' | 'said'> => {
    if (heading) return { held: { kind: 'not approved', problem: describeHeading(heading) }, remark: '', said: [] }
    if (isSplit(fields)) return { held: { kind: 'wrong amount', problem: SPLIT_AMOUNT }, remark: '', said: [] }
    const { objections, passed } = statuses.check(fields)
    const said = [...objections, ...passed]
    for (const { column } of said) remarked.add(column)
    const remark = said
      .map(({ column, text }) => `"${excerpt(column)}" ${text ? `says "${text}"` : 'is empty'}`)
      .sort()
      .join(', ')
    const isShifted = [',', ' '].includes(header.delimiter) && hasExtraCells(fields, header)
    const isReleased = correction('status') === release(row).value
    const objection = objections.find(({ kind }) => kind === 'excluded' || !(isReleased || isShifted))
    if (objection) return { held: { kind: 'not approved', ...explain(objection, row) }, remark, said }
    if (hiddenRows.has(row)) return { held: { kind: 'left out', problem: HIDDEN }, remark, said }
    return { held: isShifted ? { kind: 'wrong amount', problem: SHIFTED } : null, remark, said }
  }
  const eachRow = (isChanged: boolean) => (visit: (row: TableRow) => void) => {
    const findHeading = header.mapping.status === '' ? undefined : followHeadings(text, header)
    visitRows(listTable(text), header, { noun: 'people', maxRows: MAX_PEOPLE }, (record, row) => {
      // A heading that the officer has left out still holds the rows below it.
      const heading = findHeading?.(record, row)
      if (isChanged && leftOut.has(row)) return
      fields = record
      corrected = isChanged ? corrections.get(row) : undefined
      const { held, remark, said } = judge(row, heading)
      visit({ row, cell, cells, written, held, remark, said, submission: fields[submissionPlace] ?? '' })
    })
  }
  return {
    header,
    findWarnings: () => [
      ...warnOfUnread(text, header, template, [...statuses.places, ...findLabels(header.names, [...remarked])]),
      ...(isByNumber
        ? [{ code: 'no-ids', message: 'the list has no IDs, so each number counts as one person' } as const]
        : []),
    ],
    eachRow: eachRow(true),
    eachOriginalRow: eachRow(false),
  }
}

const HIDDEN = 'the row is hidden, perhaps by a filter: show it if this person is to be paid'
const SHIFTED = 'the row has more cells than the header: put quotes around a cell such as "4,500"'

/** The same for each spelling of a number. A wrong number gets an ID too, so that the row is held for its number. */
function idOfNumber(cell: Cell, template: Template): string {
  if (isBank(template) || !paysPhones(template))
    return `account-${[cell('bank'), cell('account')]
      .map(part => part.replace(/\W/g, '').toUpperCase())
      .filter(Boolean)
      .join('-')}`
  const number = readPhone(cell('phone'), template.country)
  return phoneId('to' in number ? number.to : cell('phone'))
}

export function clean(field: string | undefined, column: Column): string {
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
