/** Finds the header of a list below titles and empty rows. */

import { excerpt, Refusal } from '../refusal.ts'
import type { Remedy } from '../remedies.ts'
import { type Dialect, plainName } from './dialect.ts'
import { findLabels } from './header-words.ts'
import { recordAt } from './records.ts'
import type { Role, RoleColumn } from './rival-columns.ts'

const DELIMITERS = [',', ';', '\t', '|'] as const
const ALL_DELIMITERS = [...DELIMITERS, ' '] as const
/** A title above the header is not longer than this, in lines and in characters. */
const MAX_TITLE_LINES = 1_000
const MAX_TITLE = 131_072

export interface ListHeader extends Dialect {
  /** As in the file. */
  names: readonly string[]
  /** Required columns that it lacks. */
  missing: readonly string[]
}

/** Each way to read each of the first lines. `title` is the text above it. */
export function* headerCandidates(
  text: string,
  delimitersOf = possibleDelimiters,
): Generator<Dialect & { fields: readonly string[]; title: string }> {
  let at = 0
  for (let headerLine = 1; at < Math.min(text.length, MAX_TITLE) && headerLine <= MAX_TITLE_LINES; headerLine++) {
    const end = text.indexOf('\n', at) + 1 || text.length
    for (const delimiter of delimitersOf(text.slice(at, Math.min(end, MAX_TITLE)))) {
      const fields = recordAt(text, at, delimiter)
      if (fields) yield { delimiter, headerLine, fields, title: text.slice(0, at) }
    }
    at = end
  }
}

function possibleDelimiters(line: string): readonly Dialect['delimiter'][] {
  const present = DELIMITERS.filter(mark => line.includes(mark))
  // A quoted name can go over several lines, so that the first has no delimiter.
  if (line.includes('"')) return present.length > 0 ? DELIMITERS : ALL_DELIMITERS
  return present.length > 0 ? present : [' ', ',']
}

/**
 * Finds the header of a table by a question to the caller: are these the names of your columns? The names are given as `plainName` makes
 * them. Null if no line is one. Blanks are tried last, because names may hold some.
 */
export function dialectOf(text: string, isHeader: (names: readonly string[]) => boolean): Dialect | null {
  for (const { delimiter, headerLine, fields } of headerCandidates(text, line => (line.trim() ? ALL_DELIMITERS : [])))
    if (isHeader(fields.map(plainName))) return { delimiter, headerLine }
  return null
}

/** An `id` differs in each row, as a `name` nearly does. A `choice` repeats, as the projects in a list of gifts do. */
export type ColumnForm = 'address' | 'amount' | 'id' | 'name' | 'donor' | 'choice' | ((cell: string) => boolean)

export interface ColumnSpec {
  /** Its usual headers in small letters, the surest first. */
  names: readonly string[]
  /** Of several such columns, the leftmost counts instead of the surest. */
  isLeftmost?: boolean
  /** How headers are compared, one way after the other. By default, `Wallet_Address` counts only if no header fits as it is. */
  spellings?: readonly ((field: string) => string)[]
  /** The header that the user has named instead. */
  chosen?: string | undefined
  /** What it decides. An unread column that could hold the same stops the list, unless the user has chosen this one. */
  role?: Role
  /** What its cells look like. By this, a column with an unknown header is proposed. */
  form?: ColumnForm
  /** As in `RoleColumn`. */
  meaning?: RoleColumn['meaning']
  /** The error for a list without it. An optional column has none. */
  ifMissing?: string | undefined
  /** The remedies of that error. */
  remedies?: readonly Remedy[]
}
export type Columns<Column extends string> = Readonly<Record<Column, ColumnSpec>>

export interface NamedHeader<Column extends string> extends ListHeader {
  /** -1 for a column that the list lacks. */
  places: ReadonlyMap<Column, number>
  missing: readonly Column[]
}

/** `Wallet_Address` as `wallet address`. */
export const columnName = (field: string): string => plainName(field).replace(/[_-]/g, ' ')

/** The first line that has the most required columns. Null if no line has any. */
export function findColumns<Column extends string>(
  text: string,
  columns: Columns<Column>,
  only?: Dialect['delimiter'],
): NamedHeader<Column> | null {
  const all = listColumns(columns)
  const required = all.filter(column => columns[column].ifMissing !== undefined)
  let best: NamedHeader<Column> | null = null
  let bestScore = 0
  for (const { delimiter, headerLine, fields } of headerCandidates(text, only && (() => [only]))) {
    const places = new Map(all.map(column => [column, findPlace(fields, columns[column])]))
    const missing = required.filter(column => places.get(column) === -1)
    // Blanks count less than a delimiter, because they also separate the words of a title such as "Phone list".
    const score = required.length - missing.length - (delimiter === ' ' ? 0.5 : 0)
    if (score <= bestScore) continue
    best = { delimiter, headerLine, names: fields, places, missing }
    bestScore = score
    if (score === required.length) break
  }
  return best
}

export const listColumns = <Column extends string>(columns: Columns<Column>) => Object.keys(columns) as Column[] // its own keys

function findPlace(fields: readonly string[], spec: ColumnSpec): number {
  const { names, chosen, isLeftmost, spellings = [plainName, columnName] } = spec
  if (chosen === '') return -1
  if (chosen !== undefined) {
    const place = fields.map(plainName).indexOf(plainName(chosen))
    return place === -1 && /^column \d+$/.test(chosen) ? (findLabels(fields, [chosen])[0] ?? -1) : place
  }
  for (const header of spellings.map(spell => fields.map(spell))) {
    const found = isLeftmost ? header.find(name => names.includes(name)) : names.find(name => header.includes(name))
    if (found !== undefined) return header.indexOf(found)
  }
  return -1
}

/** @throws Refusal `no-column` */
export function requireColumns<Column extends string>(
  header: NamedHeader<Column> | null,
  columns: Columns<Column>,
): NamedHeader<Column> {
  if (header?.missing.length === 0) return header
  const first = (header?.missing ?? listColumns(columns))
    .map(column => columns[column])
    .find(({ ifMissing }) => ifMissing)
  if (!first?.chosen)
    throw new Refusal('no-column', first?.ifMissing ?? 'there is no header', {}, { remedies: first?.remedies ?? [] })
  throw new Refusal('no-column', `no column is called "${excerpt(first.chosen)}": check the name in the header`)
}
