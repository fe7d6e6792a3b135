type Rows = readonly (readonly string[])[]

/** Rows for spreadsheets: UTF-8 with a byte-order mark, lines end with CRLF (RFC 4180). */
export const csvText = (rows: Rows): string => `\ufeff${spreadsheetLines(rows)}`

/** More rows of a `csvText`. No cell is a formula, whether the spreadsheet splits lines at commas or at semicolons. */
export const spreadsheetLines = (rows: Rows): string =>
  csvLines(rows.map(cells => cells.map((text, place) => guardPieces(text, place === 0 && cells.length > 1))))

/** Rows for programs, without a byte-order mark. Nothing changes within a cell. */
export const csvLines = (rows: Rows): string => rows.map(cells => `${cells.map(cell).join(',')}\r\n`).join('')

/** The same with a byte-order mark, for a program's file that people may open too. */
export const markedCsvLines = (rows: Rows): string => `\ufeff${csvLines(rows)}`

/**
 * A spreadsheet that splits at semicolons sees our quotes in the middle of a field, and ignores them. So it begins a cell after each
 * semicolon, tab and line break of a text.
 * @param beginsLine there, a signed number and the cells after it are one formula
 */
function guardPieces(text: string, beginsLine: boolean): string {
  const guarded = text.replace(/([;\t\r\n][ "]*)(?=[=+\-@])/g, (start: string) => `${start[0]}'${start.slice(1)}`)
  return beginsLine && /^[+-]/.test(text) ? `'${guarded}` : guarded
}

/** Text that a spreadsheet would take for a formula gets an apostrophe, which shows that it is text. */
function cell(text: string): string {
  const safe = /^[=+\-@\t\r]/.test(text) && !/^[-+]?\d+(\.\d+)?$/.test(text) ? `'${text}` : text
  return quoted(safe)
}

export const quoted = (text: string): string => (/[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text)
