/** The one reader of CSV records. csv-parse reads them, and this file adds their lines and our messages. */

import { Refusal } from '../refusal.ts'
import { CsvError, parse } from './csv-parse.ts'
import type { Dialect } from './dialect.ts'
import { countLineFeeds } from './text.ts'

/** No table needs a longer record; a longer one is an attack or no table. */
export const MAX_RECORD_LENGTH = 65_536
/** The parser copies its input, so a long text goes to it in pieces of this length. */
const PIECE_LENGTH = 4 * MAX_RECORD_LENGTH

/** `line` is 1-based: where the record begins. */
export type Visit = (fields: readonly string[], line: number) => void

const optionsFor = (delimiter: Dialect['delimiter']) => ({
  delimiter: delimiter === ' ' ? [' ', '\t'] : delimiter,
  record_delimiter: ['\r\n', '\n'],
  trim: true,
  relax_quotes: true,
  relax_column_count: true,
  max_record_size: MAX_RECORD_LENGTH,
  // Delimiters do not count towards the size of a record, so their number needs its own limit.
  ignore_last_delimiters: MAX_RECORD_LENGTH,
})

/** Several blanks in a row are one delimiter. */
const fieldsOf = (record: string[], delimiter: Dialect['delimiter']): string[] =>
  delimiter === ' ' ? record.filter(field => field !== '') : record

/**
 * Reads the records of a table from its header on, one at a time. RFC 4180 with any delimiter; lines end with LF or CRLF. Empty lines and
 * records of empty fields are passed over, and so are blanks around a field. A quote counts only at the start of a field, and a quoted
 * field may go over several lines.
 * @throws Refusal `bad-quoting`, `line-too-long`
 */
export function readRecords(text: string, dialect: Dialect, visit: Visit): void {
  createRecordReader(dialect, visit)(text, true)
}

/** As `readRecords`, for a text that comes in pieces. They may be cut anywhere. */
export function createRecordReader({ delimiter, headerLine }: Dialect, visit: Visit) {
  /** The text that is not read yet. It begins on `line`. */
  let rest = ''
  let line = 1

  function dropLines(count: number): void {
    let at = 0
    for (let end = rest.indexOf('\n'); count > 0 && end >= 0; end = rest.indexOf('\n', at)) {
      at = end + 1
      line++
      count--
    }
    rest = rest.slice(at)
  }

  function read(isLast: boolean): void {
    dropLines(headerLine - line)
    if (line < headerLine) return
    const whole = isLast ? rest : rest.slice(0, rest.lastIndexOf('\n') + 1)
    let filledLines = 0
    try {
      parse(whole, {
        ...optionsFor(delimiter),
        skip_empty_lines: true,
        // The parser's own count takes a CRLF between quotes for two lines.
        on_record(record: string[], { empty_lines }) {
          const first = line + filledLines + empty_lines
          filledLines += record.reduce((lines, field) => lines + countLineFeeds(field), 1)
          if (record.some(field => field.trim() !== '')) visit(fieldsOf(record, delimiter), first)
          return null
        },
      })
      line += countLineFeeds(whole)
      rest = rest.slice(whole.length)
    } catch (error) {
      if (!(error instanceof CsvError)) throw error
      dropLines(filledLines + Number(error['empty_lines']))
      const mayEndLater = !isLast && error.code === 'CSV_QUOTE_NOT_CLOSED'
      if (!mayEndLater) throw refuse(error.code, line)
    }
    if (rest.length > PIECE_LENGTH) throw refuse('CSV_MAX_RECORD_SIZE', line)
  }

  return (text: string, isLast: boolean): void => {
    let at = 0
    do {
      rest += text.slice(at, at + PIECE_LENGTH)
      at += PIECE_LENGTH
      read(isLast && at >= text.length)
    } while (at < text.length)
  }
}

function refuse(code: CsvError['code'], line: number): Refusal {
  if (code === 'CSV_MAX_RECORD_SIZE') {
    const what = `more than ${MAX_RECORD_LENGTH} characters: check that this is a table, and that each quote ends`
    return new Refusal('line-too-long', `line ${line}: ${what}`, { line })
  }
  const what = code === 'CSV_QUOTE_NOT_CLOSED' ? 'a quote that does not end' : 'text after a closing quote'
  return new Refusal('bad-quoting', `line ${line}: ${what}: put the whole cell in quotes, and double those in it`, {
    line,
  })
}

/** The fields of the record that begins at an offset. Null if it cannot be read with this delimiter. */
export function recordAt(text: string, at: number, delimiter: Dialect['delimiter']): readonly string[] | null {
  const start = text.slice(at, at + 2 * MAX_RECORD_LENGTH)
  const firstLine = start.slice(0, start.indexOf('\n') + 1 || undefined)
  try {
    const [record = []] = parse(firstLine.includes('"') ? start : firstLine, { ...optionsFor(delimiter), to: 1 })
    return fieldsOf(record, delimiter)
  } catch (error) {
    if (error instanceof CsvError) return null
    throw error
  }
}
