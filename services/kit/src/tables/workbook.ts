import { Refusal } from '../refusal.ts'
import { DAY } from '../time.ts'
import { DamagedArchive, zipReader } from './archive.ts'
import { formatDay } from './days.ts'
import { type RowMarks, readMarks } from './workbook-marks.ts'
import { attribute, elements, xmlText } from './xml.ts'

/** The longest text that a sheet can become, in characters. */
const MAX_TEXT = 64 * 1024 * 1024
const MAX_COLUMNS = 1_000
/** Excel's limit for the text of a cell. */
const MAX_CELL = 32_767
const MAX_ROWS = 1_048_576
/** Days from Excel's day 0 to 1970-01-01, in either of its calendars. */
const EPOCH_1900 = 25_569
const EPOCH_1904 = 24_107
/** Built-in number formats that are dates. */
const isBuiltInDate = (id: number): boolean => (id >= 14 && id <= 17) || id === 22 || (id >= 27 && id <= 36)
const isBuiltInTime = (id: number): boolean => id >= 18 && id <= 21
/** Excel's day of 10000-01-01. */
const END_OF_DATES = 2_958_466

/**
 * The first sheet of an Excel workbook (.xlsx) as text with tabs: line n is row n. Dates are `YYYY-MM-DD`, or
 * `YYYY-MM-DD HH:MM:SS` in a column where one has a time of day. A time alone is `HH:MM:SS`.
 * @throws Refusal
 */
export const workbookText = (bytes: Uint8Array): string =>
  advising(() => openSheets(bytes, () => false, false))[0].read().text

export interface Sheet {
  name: string
  isHidden: boolean
  /** The text is as that of `workbookText`. @throws Refusal */
  read(): { text: string; readMarks(): RowMarks }
}

/**
 * Returns the sheets of a workbook of lists, in their order. A number has the 15 digits that Excel shows.
 * @param isUnit whether a text in a number's format, such as the `USD` of `#,##0 "USD"`, is to follow the number
 * @throws Refusal
 */
export const workbookSheets = (bytes: Uint8Array, isUnit = (_text: string) => false): [Sheet, ...Sheet[]] =>
  advising(() => openSheets(bytes, isUnit, true))

function advising<T>(work: () => T): T {
  try {
    return work()
  } catch (cause) {
    if (!(cause instanceof Refusal) || cause instanceof DamagedArchive) throw cause
    const advice = 'open it in Excel and save the table as "CSV UTF-8"'
    throw new Refusal('bad-workbook', `this Excel workbook cannot be read (${cause.message}): ${advice}`)
  }
}

function openSheets(bytes: Uint8Array, isUnit: (text: string) => boolean, isAsShown: boolean): [Sheet, ...Sheet[]] {
  const file = zipReader(bytes)
  const xml = (name: string): string | null => {
    const content = file(name)
    if (content === null) return null
    const text = new TextDecoder().decode(content)
    if (!/(?:<\/[\w:]+|\/)>\s*$/.test(text.slice(-1_000))) throw new Refusal('bad-workbook', `${name} is cut off`)
    return withoutPrefixes(text)
  }
  const workbook = xml('xl/workbook.xml')
  if (file('content.xml')) throw new Refusal('bad-workbook', 'it is an OpenDocument file')
  if (workbook === null) throw new Refusal('bad-workbook', 'it has no workbook')
  const relations = xml('xl/_rels/workbook.xml.rels') ?? ''
  const [strings, styles] = [xml('xl/sharedStrings.xml') ?? '', xml('xl/styles.xml') ?? '']
  const book: Book = {
    isAsShown,
    epoch: /date1904="(?:1|true)"/.test(workbook) ? EPOCH_1904 : EPOCH_1900,
    shared: Array.from(elements(strings, 'si'), ({ inner }) => textOf(inner)),
    styles: readStyles(styles, isUnit),
  }
  function readComments(sheetFile: string): [line: number, text: string][] {
    const links = [...elements(xml(sheetFile.replace(/[^/]+$/, '_rels/$&.rels')) ?? '', 'Relationship')]
    const link = links.find(({ attributes }) => attribute(attributes, 'Type')?.endsWith('/comments'))
    const target = link && attribute(link.attributes, 'Target')?.replace(/^\.\./, 'xl').replace(/^\//, '')
    return Array.from(elements((target && xml(target)) || '', 'comment'), ({ attributes, inner }) => [
      Number(attribute(attributes, 'ref')?.replace(/\D/g, '')),
      textOf(inner),
    ])
  }
  const toSheet = (attributes: string, place: number): Sheet => ({
    name: attribute(attributes, 'name') ?? `Sheet${place + 1}`,
    isHidden: (attribute(attributes, 'state') ?? 'visible') !== 'visible',
    read: () =>
      advising(() => {
        const sheetFile = findTarget(relations, attribute(attributes, 'r:id')) ?? `xl/worksheets/sheet${place + 1}.xml`
        const sheet = xml(sheetFile)
        if (sheet === null) throw new Refusal('bad-workbook', 'it has no sheet')
        return {
          text: readCells(sheet, book),
          readMarks: () => advising(() => readMarks({ sheet, styles, strings, comments: readComments(sheetFile) })),
        }
      }),
  })
  const [first = '', ...others] = Array.from(elements(workbook, 'sheet'), ({ attributes }) => attributes)
  return [toSheet(first, 0), ...others.map((attributes, n) => toSheet(attributes, n + 1))]
}

/** Some programs write `<x:row>` for `<row>`. */
const withoutPrefixes = (xml: string): string =>
  xml.slice(0, 1_000).includes(':worksheet') || /<\w+:(?:workbook|sst|styleSheet)\b/.test(xml.slice(0, 1_000))
    ? xml.replace(/<(\/?)\w+:/g, '<$1')
    : xml

function findTarget(relations: string, id: string | null): string | null {
  for (const { attributes } of elements(relations, 'Relationship'))
    if (attribute(attributes, 'Id') === id) {
      const target = attribute(attributes, 'Target') ?? ''
      return target.startsWith('/') ? target.slice(1) : `xl/${target}`
    }
  return null
}

/** Midnight is a time only among other times. A sheet is read twice if a column begins with it. */
function readCells(sheet: string, book: Book) {
  const timed = new Set<number>()
  const untimed = new Set<number>()
  const cellText = (attributes: string, inner: string, column: number): string => {
    const value = readCell(attributes, inner, book)
    if (typeof value === 'string') return value
    if (value.seconds > 0) timed.add(column)
    if (timed.has(column)) return `${value.day} ${formatTime(value.seconds)}`
    untimed.add(column)
    return value.day
  }
  const rows = readRows(sheet, cellText)
  return [...untimed].some(column => timed.has(column)) ? readRows(sheet, cellText) : rows
}

function readRows(sheet: string, cell: (attributes: string, inner: string, column: number) => string) {
  const lines: string[] = []
  let length = 0
  for (const row of elements(sheet, 'row')) {
    const number = Number(attribute(row.attributes, 'r') ?? lines.length + 1)
    if (!(number > lines.length && number <= MAX_ROWS)) throw new Refusal('bad-workbook', 'its rows are out of order')
    while (lines.length < number - 1) lines.push('')
    const fields: string[] = []
    for (const { attributes, inner } of elements(row.inner, 'c')) {
      const column = columnOf(attribute(attributes, 'r')) ?? fields.length
      if (column >= MAX_COLUMNS) throw new Refusal('bad-workbook', `it has more than ${MAX_COLUMNS} columns`)
      while (fields.length < column) fields.push('')
      fields[column] = toField(cell(attributes, inner, column))
    }
    const line = fields.join('\t')
    length += line.length
    if (length > MAX_TEXT) throw new Refusal('bad-workbook', 'it is too large')
    lines.push(line)
  }
  return lines.join('\n')
}

/** A cell stays on its line, so that a line's number is that of its row. One with quotes is quoted as in CSV. */
function toField(cell: string): string {
  const text = cell.replace(/[\t\r\n]+/g, ' ')
  return text.includes('"') ? `"${text.replaceAll('"', '""')}"` : text
}

/** 0 for `A7`, 27 for `AB7`. */
function columnOf(reference: string | null): number | null {
  const letters = /^([A-Z]{1,3})\d+$/.exec(reference ?? '')?.[1]
  if (letters === undefined) return null
  let column = 0
  for (const letter of letters) column = column * 26 + letter.charCodeAt(0) - 64
  return column - 1
}

interface Style {
  isDate: boolean
  isTime: boolean
  unit?: string | undefined
}

interface Book {
  shared: readonly string[]
  /** By the cell's style: is its number a date, and which unit is shown with it? */
  styles: readonly Style[]
  epoch: number
  /** Whether numbers are rounded as Excel shows them. Measurements are not, because certificates hold their digits. */
  isAsShown: boolean
}

interface DateCell {
  day: string
  /** Since midnight. */
  seconds: number
}

function readCell(attributes: string, inner: string, { shared, styles, epoch, isAsShown }: Book): string | DateCell {
  const type = attribute(attributes, 't') ?? 'n'
  if (type === 'inlineStr') return textOf(inner)
  const [value] = elements(inner, 'v')
  const text = xmlText(value?.inner ?? '').trim()
  if (type === 's') return shared[Number(text)] ?? ''
  if (type !== 'n' || text === '') return unescaped(text)
  const number = Number(text)
  const style = styles[Number(attribute(attributes, 's') ?? -1)]
  if (style?.isTime && !style.isDate && number >= 0 && number <= 1) return formatTime(Math.round(number * DAY))
  if ((style?.isDate || style?.isTime) && number >= 1 && number < END_OF_DATES) return readSerialDate(number, epoch)
  const shown = isAsShown && !Number.isInteger(number) ? Number(number.toPrecision(15)) : number
  return style?.unit ? `${shown} ${style.unit}` : String(shown) // Excel writes 17 digits of a double: 5.7999999999999998 is what shows as 5.8
}

/** Rounds to seconds, because ten minutes are no exact fraction of a day. */
function readSerialDate(serial: number, epoch: number): DateCell {
  const seconds = Math.round(serial * DAY)
  const days = Math.floor(seconds / DAY)
  const leapDay = epoch === EPOCH_1900 && days < 60 ? 1 : 0 // Excel has a 29 February 1900
  return { day: formatDay(days - epoch + leapDay), seconds: seconds % DAY }
}

const formatTime = (seconds: number): string =>
  [seconds / 3_600, (seconds / 60) % 60, seconds % 60].map(part => `${Math.floor(part)}`.padStart(2, '0')).join(':')

/** The text of a string, without its phonetic runs, which show how Japanese is spoken. */
function textOf(xml: string): string {
  const [written = ''] = xml.split(/<rPh[\s>]/, 1) // they follow the text
  const runs = Array.from(elements(written, 't'), ({ inner }) => unescaped(xmlText(inner)))
  return runs.join('').slice(0, MAX_CELL)
}

/** Excel writes a character that XML cannot hold as `_x000D_`. A line break at the end of a cell is dropped, as are other controls. */
const unescaped = (text: string): string =>
  text
    .replace(/(?:_x000D_\n?){1,100}$/, '')
    .replace(/_x([\dA-Fa-f]{4})_/g, (_, hex) =>
      String.fromCharCode(Number.parseInt(hex, 16)).replace(/(?![\t\r\n])\p{Cc}/u, ''),
    )

function readStyles(styles: string, isUnit: (text: string) => boolean): readonly Style[] {
  const own = new Map<string | null, Style>()
  for (const { attributes } of elements(styles, 'numFmt')) {
    const format = attribute(attributes, 'formatCode') ?? ''
    // `[$€-407]`, `"USD"`, `\U\S\D` or a bare sign
    const texts = [...format.matchAll(/\[\$([^\]-]*)[^\]]*\]|"([^"]*)"|((?:\\.)+|\p{Sc})/gu)]
    const codes = format.replace(/"[^"]*"|\[[^\]]*\]|\\./g, '')
    own.set(attribute(attributes, 'numFmtId'), {
      isDate: /[dy]/i.test(codes),
      isTime: /h[:.]?m/i.test(codes),
      unit: texts.map(([, a, b, c]) => (a ?? b ?? c ?? '').replaceAll('\\', '').trim()).find(isUnit),
    })
  }
  const [cellFormats] = elements(styles, 'cellXfs')
  return [...elements(cellFormats?.inner ?? '', 'xf')].map(({ attributes }) => {
    const id = attribute(attributes, 'numFmtId')
    return own.get(id) ?? { isDate: isBuiltInDate(Number(id)), isTime: isBuiltInTime(Number(id)) }
  })
}
