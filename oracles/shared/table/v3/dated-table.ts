/** The rows of one place in order of time. Forty years have a few hundred different cells, so rules are applied to those, and not to rows. */
import type { RainRow } from '../../intake/rain-rows.ts'

/** What one row says beside its date, or what several say alike. Its `line` is that of the first. */
export interface Entry extends Omit<RainRow, 'date'> {
  /** How many rows say it. */
  count: number
  /** The line of such a row in the text that the layout has read; 0 if it has read none. */
  layoutLine: number
}

export interface DatedTable {
  kind: 'day' | 'month'
  /** For each row, its day number, or months since 0000-01. */
  positions: Int32Array
  /** For each row, its place in `entries`. */
  entryOf: Int32Array
  /** In the order in which they first come in time. */
  entries: readonly Entry[]
  /** The same in the order of the file, and with their first lines there. */
  written: readonly Entry[]
  /** The date of the first row of the entry at this place, as the file writes it. */
  dateOf(entry: number): string
}

/** A table that was read record by record has an entry for each row. */
export function tableOfRows(
  kind: DatedTable['kind'],
  dated: readonly (RainRow & { position: number })[],
  written: readonly RainRow[],
): DatedTable {
  const toEntry = ({ line, value, flag, period }: RainRow): Entry => ({
    line,
    value,
    flag,
    period,
    count: 1,
    layoutLine: line,
  })
  return {
    kind,
    positions: new Int32Array(dated.map(({ position }) => position)),
    entryOf: new Int32Array(dated.length).map((_, row) => row),
    entries: dated.map(toEntry),
    written: written.map(toEntry),
    dateOf: entry => dated[entry]?.date ?? '',
  }
}

/** The digits of three rows can show a table's unit. */
const ROWS_FOR_UNIT = 3

/** The rows that `rainUnit` needs. */
export const listRowsForUnit = (entries: readonly Entry[]): RainRow[] =>
  entries.flatMap(({ line, value, flag, period, count }) =>
    new Array<RainRow>(Math.min(count, ROWS_FOR_UNIT)).fill({ line, date: '', value, flag, period }),
  )
