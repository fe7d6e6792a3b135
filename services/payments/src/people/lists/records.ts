/** Reads the records of a list of people. Its checks make several passes over them, and parsing is most of a pass. */
import type { Dialect } from '@nexus/kit/tables/dialect'
import { readRecords, type Visit } from '@nexus/kit/tables/records'
import type { Table } from '@nexus/kit/tables/table'

/** A longer text is parsed for each pass, because its records would take too much memory. */
const MAX_KEPT_LENGTH = 4 * 1024 * 1024

/** The records last as long as the header that they were read with. */
const kept = new WeakMap<Dialect, { text: string; records: Parameters<Visit>[] }>()

/** As `readRecords`, but it parses a text only once for each header. @throws Refusal */
export function readListRecords(text: string, header: Dialect, visit: Visit): void {
  const known = kept.get(header)
  if (known?.text === text) for (const [fields, line] of known.records) visit(fields, line)
  else if (text.length > MAX_KEPT_LENGTH) readRecords(text, header, visit)
  else {
    const records: Parameters<Visit>[] = []
    readRecords(text, header, (fields, line) => {
      records.push([fields, line])
      visit(fields, line)
    })
    kept.set(header, { text, records })
  }
}

export const listTable = (text: string): Table => ({
  start: text,
  visitRecords: (header, visit) => readListRecords(text, header, visit),
})
