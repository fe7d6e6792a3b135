/** A workbook in memory: tables whose columns appear when they are first written to. */
import { inputError } from '@nexus/kit/errors'

/** A string is always text, so nothing that a user wrote can become a formula. */
export type Content = string | number | { formula: string }

export interface Cell {
  content: Content
  /** `input`: the reader may change it. `constant`: Nexus computed it, and no formula checks it. */
  mark?: 'input' | 'constant' | undefined
  format?: string | undefined
}

export interface Heading {
  title: string
  /** Stands below the title. */
  detail?: string | undefined
  /** In characters. */
  width?: number
  format?: string
}

/** Rows count from 0, below the headings. */
export interface Column {
  heading: Heading
  cells: (Cell | undefined)[]
  /** @returns the cell's address */
  set(row: number, content: Content, style?: Omit<Cell, 'content'>): string
  at(row: number): string
  range(row: number, length: number): string
}

export interface Table {
  name: string
  rows: number
  columns: Map<unknown, Column>
  /** @param key tells columns apart; by default, the title */
  column(heading: Heading | string, key?: unknown): Column
}

export interface WorkbookTables {
  tables: Map<string, Table>
  /** @param name never a user's text, since formulas contain it */
  table(name: string): Table
}

export const HEADING_ROWS = 2
/** Bounds the memory, and keeps every sheet within Excel's 1,048,576 rows. */
const MAX_CELLS = 2_000_000

export const formula = (text: string): Content => ({ formula: text })

/** An address that stays when its formula is copied. */
export const absolute = (address: string): string => address.replace(/([!:])([A-Z]+)(\d+)/g, '$1$$$2$$$3')

export const decimalFormat = (decimals: number): string => (decimals === 0 ? '#,##0' : `#,##0.${'0'.repeat(decimals)}`)

export const withUnit = (title: string, unit: string | undefined): string => (unit ? `${title} (${unit})` : title)

export const NOTE: Heading = { title: 'Note', width: 70 }

const columnLetters = (n: number): string =>
  (n < 26 ? '' : columnLetters(Math.floor(n / 26) - 1)) + String.fromCharCode(65 + (n % 26))

/** Its columns throw NexusError `workbook-too-large`. */
export function createBook(): WorkbookTables {
  const tables = new Map<string, Table>()
  let count = 0

  function createColumn(table: Table, heading: Heading): Column {
    const letters = columnLetters(table.columns.size)
    const local = (row: number) => `${letters}${row + HEADING_ROWS + 1}`
    const at = (row: number) => `'${table.name}'!${local(row)}`
    const cells: Column['cells'] = []
    return {
      heading,
      cells,
      at,
      range: (row, length) => `${at(row)}:${local(row + length - 1)}`,
      set(row, content, style) {
        if (cells[row] === undefined && ++count > MAX_CELLS)
          throw inputError(
            'workbook-too-large',
            `the workbook needs more than ${MAX_CELLS.toLocaleString('en')} cells: use fewer years or phases`,
          )
        cells[row] = { content, ...style }
        table.rows = Math.max(table.rows, row + 1)
        return at(row)
      },
    }
  }

  function createTable(name: string): Table {
    const table: Table = {
      name,
      rows: 0,
      columns: new Map(),
      column(given, key) {
        const heading = typeof given === 'string' ? { title: given } : given
        return getOrAdd(table.columns, key ?? heading.title, () => createColumn(table, heading))
      },
    }
    return table
  }
  return { tables, table: name => getOrAdd(tables, name, () => createTable(name)) }
}

export function getOrAdd<Key, Value>(map: Map<Key, Value>, key: Key, create: () => Value): Value {
  const value = map.get(key) ?? create()
  map.set(key, value)
  return value
}
