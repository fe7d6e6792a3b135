import { readTable } from '../../../../oracles/shared/table/v2/place-column.ts'
import type { Past } from './past.ts'

const FLAG_COLUMN = /(?:^|[^a-z])(?:q?flags?|quality|qc)(?:$|[^a-z])/i
const HEAD_BYTES = 4_096

/** Only the seller knows what the marks in a table of its own mean. */
export function warnOfUnreadFlags(bytes: Uint8Array, parts: Past['parts']): string[] {
  const plain = parts.filter(({ reader, understood }) => reader.adapter === 'series' || understood.includes(': table,'))
  const [first] = plain
  if (first === undefined) return []
  // The cut can fall within quotes.
  const head = new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES)).replaceAll('"', '')
  const settings = plain
    .flatMap(({ reader }) => Object.values(reader.options))
    .join()
    .toLowerCase()
  return (readTable(head)?.names ?? [])
    .map(name => name.trim())
    .filter(name => FLAG_COLUMN.test(name) && !settings.includes(name.toLowerCase()))
    .map(
      name =>
        `The column ${JSON.stringify(name)} is not read, so flagged values count and can pay. To make them gaps, name the mark: "variables": { "${first.name}": { "settings": { "missingIf": ${JSON.stringify(`${name}=suspect`)} } } }`,
    )
}
