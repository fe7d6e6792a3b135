import type { Dialect } from './dialect.ts'
import { readRecords, type Visit } from './records.ts'

/** A table that can be read several times. */
export interface Table {
  /** Enough of its text to find the header. */
  start: string
  /** From the header on. @throws Refusal */
  visitRecords(dialect: Dialect, visit: Visit): void
}

export const textTable = (text: string): Table => ({
  start: text,
  visitRecords: (dialect, visit) => readRecords(text, dialect, visit),
})

/** One pass over the rows below a header. */
export type EachRecord = (visit: (fields: readonly string[]) => void) => void

export const recordsBelow =
  (table: Table, header: Dialect): EachRecord =>
  visit =>
    table.visitRecords(header, (fields, line) => line > header.headerLine && visit(fields))
