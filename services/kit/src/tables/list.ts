/** Reads a list of people or accounts. Callers name their columns and check their cells. */

import { excerpt, Refusal } from '../refusal.ts'
import type { KeptAnswers, ListAnswers } from './answers.ts'
import { type BadRow, formatLines, MAX_BAD_ROWS, refuseBadRows } from './bad-rows.ts'
import { type Columns, findColumns, type ListHeader, listColumns, type NamedHeader, requireColumns } from './header.ts'
import { findLabels, isRemarks, labelOf } from './header-words.ts'
import { describeHeading, followHeadings } from './headings.ts'
import { createSplitCheck, requireWholeAmounts, SPLIT_AMOUNT } from './list-amounts.ts'
import type { Visit } from './records.ts'
import { describeRivals, findRivals, type RoleColumn } from './rival-columns.ts'
import { chooseSheet, type ListWarning } from './sheets.ts'
import { createStatusCheck, type Objection } from './statuses.ts'
import { type EachRecord, recordsBelow, type Table, textTable } from './table.ts'
import { plainWords } from './words.ts'

export interface ListOptions extends ListAnswers {
  /** Keeps `ignoreColumn` for the next table with this header. */
  kept?: KeptAnswers | undefined
  /** For a list that is in force already: doubtful rows and columns do not stop it, and this is told of them. */
  onDoubt?: ((warning: ListWarning) => void) | undefined
  /** Is told of other sheets, and of kept answers. The default is `printWarning`. */
  onWarning?: ((warning: ListWarning) => void) | undefined
}

export interface RowLimit {
  /** What the rows are, such as `households`. */
  noun: string
  maxRows: number
  mayBeEmpty?: boolean
}

export interface ListSpec<Column extends string> extends RowLimit {
  columns: Columns<Column>
  /** Reads what the rows say of their people, in statuses, remarks and columns of yes and no. */
  readsStatuses?: boolean
  /** Its remarks say what each payment is for, so only a word that excludes counts in them. */
  hasOwnNotes?: boolean
}

export interface ListRow<Column> {
  line: number
  /** Empty if the list lacks the column. */
  cell(column: Column): string
  fields: readonly string[]
}

export const printWarning = ({ message }: ListWarning): void => console.error(`warning: ${message}`)

/** A cell without what cannot be seen. */
export const tidy = (field = ''): string => field.replace(/[\u200b-\u200d\u2060\ufeff]/g, '').trim()

/** Such a row may have a cell that a delimiter has split, as in `1,500` without quotes. */
export const hasExtraCells = (fields: readonly string[], { names }: ListHeader): boolean =>
  fields.length > names.length && fields.slice(names.length).some(field => tidy(field) !== '')

/**
 * Finds the sheet and the header. It keeps no row, so a `Table` that streams its file stays out of memory.
 * @throws Refusal `no-column`, `which-sheet`, or that of a file that cannot be read
 */
export function openList<Column extends string>(
  source: Uint8Array | Table,
  spec: ListSpec<Column>,
  options: ListOptions = {},
) {
  const { sheet, encoding, onDoubt, onWarning = printWarning } = options
  const findHeader = (text: string) => findColumns(text, spec.columns)
  const chosen =
    'visitRecords' in source
      ? {
          text: source.start,
          header: findHeader(source.start),
          isWorkbook: false,
          hiddenRows: new Set<number>(),
          warnings: [],
        }
      : chooseSheet(source, { findHeader, sheet, encoding })
  const table = 'visitRecords' in source ? source : textTable(chosen.text)
  const header = requireColumns(chosen.header, spec.columns)

  /** One pass over the rows. @throws Refusal as `visitRows` */
  const eachRow = (visit: (row: ListRow<Column>) => void): void =>
    visitRows(table, header, spec, (fields, line) =>
      visit({ line, fields, cell: column => tidy(fields[header.places.get(column) ?? -1]) }),
    )

  /** The last pass. `read` throws a Refusal for a bad row. @throws Refusal that names all of them, with the first one's code */
  function readRows(read: (row: ListRow<Column>) => void): void {
    const eachRecord = recordsBelow(table, header)
    const answers = readAnswers(header, spec, options)
    const { rivals, findObjections } = openChecks(header, eachRecord, spec, answers)
    const amounts = listColumns(spec.columns).find(column => spec.columns[column].role === 'amount')
    const amountPlace = chosen.isWorkbook || !amounts ? -1 : (header.places.get(amounts) ?? -1)
    const isSplit = createSplitCheck(header, eachRecord, amountPlace)
    const amountHeader = amounts && header.names[header.places.get(amounts) ?? -1]
    if (amountHeader && !onDoubt)
      requireWholeAmounts(amountHeader, table.start.split('\n', header.headerLine - 1).join('\n'), header.headerLine)
    const findHeading = spec.readsStatuses ? followHeadings(table.start, header) : undefined
    const bad: BadRow[] = []
    const doubtful = new Set<string>()
    const tolerated: number[] = []
    if (rivals.length > 0) {
      const [line, message] = [header.headerLine, describeRivals(header.names, rivals)]
      if (onDoubt) onDoubt({ code: 'unread-column', message })
      else {
        const refusal = new Refusal('doubtful-column', `line ${line}: ${message}: keep only the right column`, { line })
        bad.push({ line, refusal })
        for (const { place } of rivals) doubtful.add(labelOf(header.names, place))
      }
    }

    function findDoubt({ line, fields }: ListRow<Column>): Refusal | undefined {
      const heading = findHeading?.(fields, line)
      if (heading) return new Refusal('excluded-person', `line ${line}: ${describeHeading(heading)}`, { line })
      if (isSplit(fields)) {
        doubtful.delete(labelOf(header.names, amountPlace + 1))
        return new Refusal('too-many-fields', `line ${line}: ${SPLIT_AMOUNT}`, { line })
      }
      if (chosen.hiddenRows.has(line)) return new Refusal('hidden-row', `line ${line}: ${HIDDEN}`, { line })
      const objections = findObjections(fields)
      for (const { column, kind, isRemark } of objections) if (kind !== 'excluded' || !isRemark) doubtful.add(column)
      return objections[0] && refuseObjection(line, objections[0])
    }

    eachRow(row => {
      try {
        const doubt = findDoubt(row)
        if (doubt && !onDoubt) throw doubt
        if (doubt) tolerated.push(row.line)
        read(row)
      } catch (refusal) {
        if (!(refusal instanceof Refusal)) throw refusal
        if (bad.push({ line: row.line, refusal }) >= MAX_BAD_ROWS) refuseBadRows(bad, onDoubt ? [] : [...doubtful])
      }
    })
    refuseBadRows(bad, onDoubt ? [] : [...doubtful])
    answers.keep()
    for (const warning of [...chosen.warnings, ...answers.warnings]) onWarning(warning)
    if (tolerated.length === 0) return
    const message = `a row counts even if it is hidden, has a remark, or says that its person has died, has left or was refused: check ${tolerated.length > 1 ? 'lines' : 'line'} ${formatLines(tolerated)}`
    onDoubt?.({ code: 'unknown-status', message })
  }

  return { table, header, isWorkbook: chosen.isWorkbook, eachRow, readRows }
}

/** The places of the columns that the user has called harmless, now or for an earlier table with this header. @throws Refusal `no-column` */
function readAnswers({ names }: ListHeader, { noun }: RowLimit, { ignoreColumn = [], kept }: ListOptions) {
  const given = ignoreColumn.filter(Boolean)
  const absent = given.find(name => findLabels(names, [name]).includes(-1))
  if (absent !== undefined)
    throw new Refusal('no-column', `no column is called "${excerpt(absent)}": check the name in the header`)
  const key = `${noun}: ${names.map(plainWords).sort().join()}`
  // An empty name takes the earlier answer back.
  const earlier = ignoreColumn.includes('') ? [] : (kept?.get(key) ?? []).filter(name => !given.includes(name))
  const message = `${earlier.map(name => `"${excerpt(name)}"`).join(' and ')} ${earlier.length > 1 ? 'count' : 'counts'} as harmless, as you said of an earlier table with this header`
  return {
    named: findLabels(names, given),
    kept: findLabels(names, earlier),
    warnings: earlier.length > 0 ? [{ code: 'unread-column', message } as const] : [],
    keep: () => ignoreColumn.length > 0 && kept?.set(key, [...earlier, ...given]),
  }
}

function openChecks<Column extends string>(
  { names, places }: NamedHeader<Column>,
  eachRecord: EachRecord,
  { columns, readsStatuses, hasOwnNotes }: ListSpec<Column>,
  { named, kept }: { named: number[]; kept: number[] },
) {
  const read = [...places.values()]
  const takesRemarks = (place: number) => !names[place]?.trim() || isRemarks(names[place] ?? '')
  const statuses =
    readsStatuses &&
    createStatusCheck(names, eachRecord, {
      // "Deceased" can mean something else in another column, but not in a remark.
      read: [...read, ...named.filter(place => !takesRemarks(place))],
      harmless: named,
      kept: hasOwnNotes ? [...kept, ...[...names.keys()].filter(takesRemarks)] : kept,
    })
  const roles = listColumns(columns).flatMap((column): RoleColumn[] => {
    const { role, meaning, chosen } = columns[column]
    const place = places.get(column) ?? -1
    const isOpen = role && chosen === undefined && (place !== -1 || role === 'token')
    return isOpen ? [{ role, place, meaning }] : []
  })
  if (statuses) roles.push({ role: 'mark', place: -1 })
  return {
    rivals: findRivals(names, eachRecord, roles, [...read, ...named, ...kept, ...(statuses ? statuses.places : [])]),
    findObjections: (fields: readonly string[]) => (statuses ? statuses.check(fields).objections : []),
  }
}

/** Visits the rows below a header. @throws Refusal `no-rows`, `too-many-rows` */
export function visitRows(table: Table, header: ListHeader, limit: RowLimit, visit: Visit): void {
  const { noun, maxRows, mayBeEmpty } = limit
  let count = 0
  table.visitRecords(header, (fields, line) => {
    if (line === header.headerLine) return
    if (++count > maxRows)
      throw new Refusal('too-many-rows', `line ${line}: at most ${maxRows} ${noun}: make several lists`, { line })
    visit(fields, line)
  })
  if (count === 0 && !mayBeEmpty) throw new Refusal('no-rows', `there are no ${noun} below the header`)
}

const HIDDEN = 'the row is hidden, perhaps by a filter: show it if it counts, and delete it otherwise'

function refuseObjection(line: number, { kind, column, text }: Objection): Refusal {
  const refuse = (code: string, what: string) =>
    new Refusal(code, `line ${line}: "${excerpt(column)}" ${what}`, { line })
  if (kind === 'unreviewed')
    return refuse('unknown-status', 'has no approval, and other rows do: review it, or remove the row')
  const says = `says "${excerpt(text)}"`
  if (kind === 'excluded') return refuse('excluded-person', `${says}: remove the row, or correct the cell`)
  return refuse('unknown-status', `${says}: remove the row, or empty the cell if this person counts`)
}
