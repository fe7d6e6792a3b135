import { tableText } from '../../../shared/intake/table-text.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Row } from '../rows.ts'
import { jsonDocument } from './json.ts'
import type { Page } from './pages.ts'
import { tableDocument } from './table.ts'
import { xmlDocument } from './xml.ts'

/** The rows of a file, and what the file says about them. */
export interface Document {
  rows: readonly Row[]
  /** Of the fields; paths in nested JSON. */
  names: readonly string[]
  page: Page
  /** Codes for missing values. */
  missing: readonly string[]
  /** The unit of a field, where the file states it beside the rows. */
  unitOf(field: string): string | null
  /** Minutes east of Greenwich of times without a zone; `solar` for NASA POWER's local solar time. */
  zone: number | 'solar' | null
}

export interface Layout {
  /** Where the rows are: a path such as `data.values` in JSON, the name of an element in XML; empty for a table or a list. */
  rows: string
  /** Fields that the header of a table must have. */
  needed: readonly string[]
  /** What else its names must be. */
  isHeader(names: readonly string[]): boolean
}

/** A table, JSON or XML. @throws Refusal */
export function readDocument(bytes: Uint8Array, layout: Layout): Document {
  const text = tableText(bytes)
  const start = text.trimStart()
  if (start.startsWith('{') || start.startsWith('[')) return jsonDocument(text, layout.rows)
  if (start.startsWith('<')) return xmlDocument(bytes, text, layout.rows)
  if (layout.rows !== '')
    throw new Refusal('no-effect', 'rows= has no effect on a table: leave it out', { param: 'rows' })
  return tableDocument(text, layout)
}
