/** What the reading of a list is told, and what it says of each row. */
import type { Body } from './extent.ts'
import type { ListHeader } from './header.ts'
import type { DecimalMark } from './numbers.ts'
import type { Rival, RoleColumn } from './rival-columns.ts'
import type { Objection, StatusOptions } from './statuses.ts'
import type { Mark, RowMarks } from './workbook-marks.ts'

export interface ListLayout {
  header: ListHeader
  body: Body
  marks: RowMarks
  /** The place of each field that is read. */
  fields: ReadonlyMap<string, number>
  /** The field whose cells are added up. */
  amountField: string | undefined
  currency?: string | undefined
  /** Its people pay a premium, so a receipt lets a row count. Elsewhere it says that the row was paid already. */
  hasPayers?: boolean | undefined
  /** Left out, the cells show it. */
  decimalMark?: DecimalMark | undefined
  roles: readonly RoleColumn[]
  /** The places of columns that are read, or that need no look. */
  settled: readonly number[]
  /** Those that the reader has found by its own rules. */
  rivals?: readonly Rival[]
  statuses?: StatusOptions | undefined
  /** Returns what only this kind of list sets apart, such as a gift that is there twice. */
  markRow?: ((fields: readonly string[], line: number) => Mark | undefined) | undefined
}

/** Why a row does not count unasked. A `new-value` is one that the earlier files did not have in a column that chooses rows. */
export interface Doubt extends Omit<Objection, 'kind'> {
  kind: Objection['kind'] | 'mark' | 'heading' | 'new-value'
  /** The cell, or the mark's value. */
  value: string
  /** Its group, as `nameRows` spells it. */
  rows: string
}

export interface Verdict {
  /** The person has said that the row does not count. */
  isLeftOut: boolean
  /** The doubts that no answer has ended. */
  doubts: readonly Doubt[]
  /** All doubts, also those that are answered. */
  all: readonly Doubt[]
  /** What its statuses and remarks say. Ledgers hold hashes of these. */
  said: readonly Objection[]
}
