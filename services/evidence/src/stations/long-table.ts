/** Ten years of a logger are half a million rows. As cells they need ten times the memory of their text, so they are read in pieces. */

interface Row {
  line: number
  cells: readonly string[]
}
type TimedRow = Row & { at: number }
export type ReadCells = (line: number) => readonly string[]

/** Half a year of a row every ten minutes. */
export const PIECE_ROWS = 26_000

/** A row that splits its line whenever its cells are read. */
export class LazyRow implements Row {
  readonly line: number
  /** 0 until `withTime` sets it. A second object for the time would double the memory. */
  at = 0
  readonly #read: ReadCells

  constructor(line: number, read: ReadCells) {
    this.line = line
    this.#read = read
  }

  get cells(): readonly string[] {
    return this.#read(this.line)
  }

  withTime(at: number): TimedRow {
    const row = this.at === 0 && at !== 0 ? this : new LazyRow(this.line, this.#read)
    // V8 keeps a small integer within its object, but allocates the result of arithmetic on doubles
    row.at = (at | 0) === at ? at | 0 : at
    return row
  }
}

export const withTime = (row: Row, at: number): TimedRow =>
  row instanceof LazyRow ? row.withTime(at) : { line: row.line, at, cells: row.cells }

/** Finds a line by its number, from 1, without a string for each. It keeps its line end. */
export function indexLines(text: string, count: number): (line: number) => string {
  const starts = new Uint32Array(count + 1).fill(text.length, 1)
  let line = 1
  for (const end = /\r\n|\r|\n/g; end.test(text);) starts[line++] = end.lastIndex
  return number => text.slice(starts[number - 1], starts[number])
}

/**
 * Pieces of about equal length, with their cells. Rows of one time stay together.
 * @param context so many rows of the piece before come again. The piece's own rows are later than `after`
 */
export function* splitRows(rows: readonly TimedRow[], context = 0): Generator<{ rows: TimedRow[]; after: number }> {
  const size = Math.ceil(rows.length / Math.max(1, Math.round(rows.length / PIECE_ROWS)))
  let start = 0
  do {
    let end = start + size
    while (end < rows.length && rows[end]?.at === rows[end - 1]?.at) end++
    const some = rows.slice(Math.max(0, start - context), end).map(({ line, at, cells }) => ({ line, at, cells }))
    yield { rows: some, after: rows[start - 1]?.at ?? Number.NEGATIVE_INFINITY }
    start = end
  } while (start < rows.length)
}
