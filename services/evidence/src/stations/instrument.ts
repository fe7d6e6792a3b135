import { plainName } from '@nexus/kit/tables/dialect'
import { tableText } from '@nexus/kit/tables/table-text'

/** A file as an instrument writes it: columns with names, whatever their form. */
export interface InstrumentTable {
  /** The station that the file names. */
  station: string | null
  columns: readonly string[]
  rows: readonly { line: number; cells: readonly string[] }[]
  /** The offset of its clock, such as +03:00, if the file says it. */
  zone: string | null
  /** Texts that stand for no value. */
  missing: readonly string[]
}

const DELIMITERS = ['\t', ';', ','] as const
const DATE =
  /^(?:\d{4}[-/.]?\d{2}[-/.]?\d{2}|\d{1,2}[-/.]\d{1,2}[-/.]\d{2,4}|as of .*\d{4}$|\d{1,2}[- ]\p{L}{3,}\.?[- ]\d{4}|\p{L}{3,}\.? \d{1,2},? \d{4})(?!\d{7})/iu
const MAX_HEAD_LINES = 200
const MAX_LOOKED_AT = 2_000

/** Other files, such as workbooks and UTF-16, have zeros at once. */
const START_BYTES = 64

/** The text of an instrument's file. Where its power failed, it can have zeros. @throws Refusal */
export const instrumentText = (bytes: Uint8Array): string =>
  tableText(bytes.subarray(0, START_BYTES).includes(0) ? bytes : bytes.filter(byte => byte !== 0))

/** Null if no line has a date and a value. */
export function instrumentTable(text: string): InstrumentTable | null {
  const lines = text.replace(/^\uFEFF/, '').split(/\r\n|\r|\n/)
  return messagesIn(lines) ?? zrxpIn(lines) ?? delimitedIn(lines)
}

/** Vaisala: (S:MAWS;D:261215;T:001000;PR1M:0.2), where each value has its name. */
function messagesIn(lines: readonly string[]): InstrumentTable | null {
  const messages = lines.flatMap((text, i) => {
    const [, body] = /^\(([A-Z]\w*:[^()]*)\)\s*$/.exec(text) ?? []
    return body === undefined ? [] : [{ line: i + 1, fields: new Map(body.split(';').map(pairOf)) }]
  })
  if (messages.length === 0) return null
  const columns = [...new Set(messages.flatMap(({ fields }) => [...fields.keys()]))]
  return {
    station: messages[0]?.fields.get('S') ?? null,
    columns,
    rows: messages.map(({ line, fields }) => ({ line, cells: columns.map(name => fields.get(name) ?? '') })),
    ...{ zone: null, missing: ['/', '//', '///', '////'] },
  }
}

const pairOf = (text: string): [string, string] => {
  const at = text.indexOf(':')
  return [text.slice(0, at).trim(), text.slice(at + 1).trim()]
}

/** Kisters: what begins with # describes the rows below it. Only the first series is read. */
function zrxpIn(lines: readonly string[]): InstrumentTable | null {
  const isHead = (text: string) => text.startsWith('#')
  const begin = lines.findIndex(isHead)
  if (begin < 0 || !lines.slice(begin, begin + MAX_HEAD_LINES).some(text => text.includes('|*|'))) return null
  const first = lines.findIndex((text, i) => i > begin && /^\d{14}/.test(text))
  const after = lines.findIndex((text, i) => i > first && isHead(text))
  const fields = lines
    .slice(begin, first)
    .join('|*|')
    .split(/\|\*\||;\*;/)
    .map(text => text.replace(/^#+/, ''))
  const fieldOf = (name: string) => fields.find(text => text.startsWith(name))?.slice(name.length)
  const layout = /^\((.*)\)$/.exec(fieldOf('LAYOUT') ?? '')?.[1] ?? 'timestamp,value'
  const unit = fieldOf('CUNIT') ?? ''
  const [, sign = '+', hours = '0', minutes = '00'] = /^UTC([+-])(\d{1,2}):?(\d{2})?$/.exec(fieldOf('TZ') ?? '') ?? []
  return {
    station: fieldOf('SNAME') ?? fieldOf('SANR') ?? null,
    columns: layout.split(',').map(name => (name === 'value' ? `${fieldOf('CNAME') ?? name} [${unit}]` : name)),
    rows: lines
      .slice(first, after < 0 ? undefined : after)
      .flatMap((text, i) => (text.trim() === '' ? [] : [{ line: first + i + 1, cells: text.trim().split(/\s+/) }])),
    zone: fieldOf('TZ') === undefined ? null : `${sign}${hours.padStart(2, '0')}:${minutes}`,
    missing: [fieldOf('RINVAL') ?? '-777'],
  }
}

function delimitedIn(lines: readonly string[]): InstrumentTable | null {
  const head = lines.slice(0, MAX_LOOKED_AT)
  for (const delimiter of DELIMITERS) {
    const cellsOf = (text: string) => cellsIn(text, delimiter)
    const isData = (text: string) => {
      const cells = cellsOf(text)
      return cells.length > 1 && cells.slice(0, 3).some(cell => DATE.test(cell.normalize('NFKC')))
    }
    const first = beginOfLargest(head, isData, text => cellsOf(text).length)
    if (first < 0) continue
    const width = cellsOf(lines[first] ?? '').length
    const above = head.slice(0, first).map(cellsOf)
    const named = above.slice(above.findLastIndex(cells => Math.abs(cells.length - width) > 1 || cells.length < 2) + 1)
    const isToa5 = /^toa5$/i.test(above[0]?.[0] ?? '')
    const names = isToa5 ? above.slice(1) : named
    const columns = Array.from({ length: Math.max(width, ...names.map(cells => cells.length)) }, (_, i) =>
      names.length === 0
        ? `${i + 1}`
        : names
            .map(cells => (cells[i] ?? '').trim())
            .join(' ')
            .trim(),
    )
    const [, offset] = /(?:GMT|UTC)([+-]\d{2}:\d{2})/.exec(columns.join(' ')) ?? []
    const [, tag] = /<STATION>([^<]+)/.exec(head[0] ?? '') ?? []
    const [, title] = /^"?Plot Title: ([^"]*)"?/.exec(head[0] ?? '') ?? []
    return {
      station: (isToa5 ? above[0]?.[1] : (tag ?? title))?.trim() || null,
      columns,
      rows: lines
        .slice(first)
        .flatMap((text, i) => (text.trim() === '' ? [] : [{ line: first + i + 1, cells: cellsOf(text) }])),
      zone: offset ?? null,
      missing: [],
    }
  }
  return null
}

/** Some files have notes with dates above the table. Its rows have one width, and are the most. */
function beginOfLargest(
  lines: readonly string[],
  isData: (text: string) => boolean,
  widthOf: (text: string) => number,
): number {
  const places = lines.flatMap((text, i) => (isData(text) ? [i] : []))
  const byWidth = Map.groupBy(places, i => widthOf(lines[i] ?? ''))
  const [largest] = [...byWidth.values()].sort((a, b) => b.length - a.length)
  return largest?.[0] ?? -1
}

function cellsIn(text: string, delimiter: string): string[] {
  if (!text.includes('"')) return text.split(delimiter).map(cell => cell.trim())
  const cells: string[] = []
  const pattern = new RegExp(
    `(?:^|${delimiter === '\t' ? '\\t' : delimiter})(?:"((?:[^"]|"")*)"|([^${delimiter}]*))`,
    'g',
  )
  for (const [, quoted, plain = ''] of text.matchAll(pattern))
    cells.push((quoted?.replaceAll('""', '"') ?? plain).trim())
  return cells
}

/** The column that somebody named: by its whole name, its beginning or a part of it, if only one column has that. */
export function columnNamed(columns: readonly string[], name: string): number | undefined {
  const wanted = plainName(name)
  const plain = columns.map(plainName)
  const fits = [
    (column: string) => column === wanted,
    (column: string) => column.startsWith(wanted),
    (column: string) => column.includes(wanted),
  ]
  for (const isFitting of fits) {
    const found = plain.flatMap((column, i) => (isFitting(column) ? [i] : []))
    if (found.length > 0) return found.length === 1 ? found[0] : undefined
  }
  return undefined
}
