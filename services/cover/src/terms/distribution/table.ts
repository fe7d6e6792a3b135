import type { Dialect } from '@nexus/kit/tables/dialect'
import { readRecords, type Visit } from '@nexus/kit/tables/records'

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
