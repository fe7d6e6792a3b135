/** Finds a variable's rows in any usual table, by `standards/csv.md`. */
import { statedCodes } from '../../../shared/guards/codes.ts'
import { unitNamed, withoutBrackets } from '../../../shared/guards/units.ts'
import { dialectOf, plainName } from '../../../shared/intake/dialect.ts'
import { knownExports } from '../../../shared/intake/exports.ts'
import type { NamedColumns, RainColumns } from '../../../shared/intake/rain-columns.ts'
import { type RainRow, readRainRows } from '../../../shared/intake/rain-rows.ts'
import { tableText } from '../../../shared/intake/table-text.ts'
import { isZip } from '../../../shared/intake/zip.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { type Form, formOf } from '../../../shared/table/form.ts'
import { bareName } from '../../../shared/table/names.ts'
import type { Conversion } from '../../../shared/table/rain-products.ts'
import { tidyTable } from '../../../shared/table/tidy.ts'
import { findJoinedUnit } from '../../../shared/table/v2/headers.ts'
import { sheetOf } from '../../../shared/table/workbook.ts'
import type { Document } from '../../series/v3/document.ts'
import { WHOLE } from '../../series/v3/pages.ts'
import { tableDocument } from '../../series/v3/table.ts'
import { hasRemarks } from './column.ts'
import { isGsod } from './exports.ts'
import { COLUMN_NAMES } from './quantities.ts'
import { parseUnit } from './units.ts'

export interface Wanted extends NamedColumns {
  variable: string
  isRain: boolean
  station: string | null
  sheet: string | null
  /** Of a grid's rain. */
  conversion: Conversion | null
  hasOwnUnit: boolean
}

export interface Layout {
  /** Without a logger's own lines. */
  text: string
  sheet: string | null
  form: Form | null
  columns: RainColumns
  /** With the lines of the file. */
  rows: readonly RainRow[]
  /** Left out, since they have a value and no date. */
  undated: readonly RainRow[]
  /** The dated rows with all their cells, if other cells can matter. */
  document: Document
}

const encode = (text: string) => new TextEncoder().encode(text)

/** @throws Refusal */
export function readLayout(bytes: Uint8Array, wanted: Wanted): Layout {
  const { text, sheet } = readText(bytes, wanted)
  const named = nameColumns(text, wanted)
  const noColumn = () =>
    new Refusal(
      'no-column',
      `no header has a column of dates and the column ${excerpt(wanted.value ?? wanted.variable)}`,
    )
  if (named === null) throw noColumn()
  const tidy = tidyTable(encode(text), { ...wanted, ...named, sheet: null })
  const { form } = tidy
  if (wanted.station !== null && form?.stations === 'none')
    throw new Refusal(
      'no-station',
      `station=${excerpt(wanted.station)} has no effect: no column names places. Leave it out`,
      { param: 'station' },
    )
  const isRewritten = Boolean(form?.cellsOf)
  const tidied = () =>
    tidy.text
      .split('\n', 1)
      .join()
      .replace(/^[^,]*,date,"?|"$/g, '')
      .replaceAll('""', '"')
  const table = readRainRows(tidy.text, isRewritten ? { date: 'date', value: tidied() } : named, wanted.station)
  // These have taken the table's rain for the variable.
  if (!wanted.isRain && (form?.conversion || table.columns.from)) throw noColumn()
  const all = isRewritten ? table.rows.map(row => ({ ...row, line: tidy.lineOf(row.line) })) : table.rows
  const first = all[0]?.value.replace(/[()[\]]/g, '') ?? ''
  const below = !/\d/.test(all[0]?.date ?? '') && parseUnit(first) ? first : null
  // A row of totals has no date.
  const body = all.slice(below === null ? 0 : 1)
  const rows = body.filter(({ date }) => wanted.isRain || date !== '')
  const undated = rows.length === body.length ? [] : body.filter(({ date }) => date === '')
  const whole = readOtherCells(text, table.columns.valueName, rows, wanted)
  const document = { ...whole, unitOf: (field: string) => below ?? whole.unitOf(field) }
  return withGsod({ text, sheet, form, columns: table.columns, rows, undated, document })
}

function readText(bytes: Uint8Array, wanted: Wanted): Pick<Layout, 'text' | 'sheet'> {
  if (isZip(bytes)) {
    const { text, name } = sheetOf(bytes, wanted.sheet, one => {
      const named = nameColumns(one, wanted)
      return named !== null && tidyTable(encode(one), { ...wanted, ...named, sheet: null }).form !== null
    })
    return { text, sheet: name }
  }
  if (wanted.sheet !== null)
    throw new Refusal('no-effect', 'sheet= has no effect: this file is not a workbook. Leave it out', {
      param: 'sheet',
    })
  const text = tableText(bytes)
  if (!/^"?toa5"?,/i.test(text)) return { text, sheet: null }
  // TOA5 has a line about the logger, and one on how values were processed.
  return {
    text: text
      .split('\n')
      .map((line, n) => (n === 0 || n === 3 ? '' : line))
      .join('\n'),
    sheet: null,
  }
}

const OTHER_DATES =
  /^(?:mess_datum|aaaammjj|valid_time|zeit|(?:date|day|datetime|timestamp|time|datum|fecha|data)[ (_][^,;|\t]*)$/

/** Null if no header has them. The layouts of rain find their columns themselves. @throws Refusal `ambiguous-column` */
function nameColumns(text: string, wanted: Wanted): NamedColumns | null {
  if (wanted.isRain && (wanted.value !== null || wanted.variable === 'rain'))
    return { date: wanted.date, value: wanted.value }
  const found: NamedColumns[] = []
  // A title such as "Level by day" is no header, so blanks come last.
  for (const start of [text.slice(0, 131_072).replaceAll(' ', '\u00a0'), text])
    if (found.length === 0)
      dialectOf(start, names => {
        const dates = [wanted.date, wanted.date ?? names.find(name => OTHER_DATES.test(name)) ?? null]
        for (const value of listValueColumns(names, wanted)) {
          const date = dates.find(
            one => (one === null && names.includes('date')) || formOf(names, { date: one, value }),
          )
          if (date !== undefined) found.push({ date, value })
        }
        return found.length > 0
      })
  if (found.length < 2) return found[0] ?? null
  const choices = found.map(({ value }) => `value="${excerpt(value ?? '')}"`).join(' or ')
  throw new Refusal('ambiguous-column', `several columns can be ${wanted.variable}: add ${choices}`)
}

/** Those with the very name, or else with that name and a unit, or else with another usual name. */
function listValueColumns(names: readonly string[], { value, variable }: Wanted): string[] {
  const own = plainName(value ?? variable)
  const usual = value === null ? COLUMN_NAMES.get(variable) : undefined
  const tests = [
    (name: string) => name === own,
    (name: string) => stem(name) === bareName(own),
    (name: string) => usual?.test(stem(name)) || (usual && names.includes('frshtt') && `t${name}` === variable),
  ]
  return names.filter(tests.find(test => names.some(test)) ?? (() => false))
}

/** A column's name without its unit. */
function stem(name: string): string {
  if (name.length > 80) return name
  const [, start = '', last = ''] = /^(.+?)[ _,°]+((?:deg )?[^ _,°]+)$/.exec(name) ?? []
  if (unitNamed(last)) return bareName(start)
  return bareName(withoutBrackets(name.slice(0, name.length - (findJoinedUnit(name)?.length ?? 0))))
}

/** Most tables of rain have nothing more to say, and are not read again. */
function readOtherCells(text: string, column: string, rows: readonly RainRow[], { isRain }: Wanted): Document {
  const own = plainName(column)
  let header: readonly string[] = []
  function isHeader(names: readonly string[]): boolean {
    header = names
    return names.length > 1 && names.includes(own)
  }
  const head = text.split('\n', (rows[0]?.line ?? 1) - 1)
  // Lines above the header can look like one.
  const isFound = head.toReversed().some(line => dialectOf(line, isHeader) !== null)
  if (!isFound || (isRain && own !== 'prcp' && !hasRemarks(header)))
    return {
      rows: [],
      names: [column],
      page: WHOLE,
      missing: statedCodes(head.join('\n')),
      unitOf: () => null,
      zone: null,
    }
  const document = tableDocument(text, {
    rows: '',
    needed: [column],
    isHeader: names => names.join() === header.join(),
  })
  const lines = new Set(rows.map(({ line }) => line))
  return { ...document, rows: document.rows.filter(({ line }) => lines.has(line)) }
}

/** A GSOD export of only some columns looks like one of GHCN-Daily. */
function withGsod(layout: Layout): Layout {
  const { columns, rows, document } = layout
  const [first] = document.rows
  if (first === undefined || !/^prcp$/i.test(columns.valueName) || !isGsod(first)) return layout
  return {
    ...layout,
    columns: { ...columns, from: knownExports.find(({ has }) => has.includes('frshtt')) ?? null },
    rows: rows.map((row, n) => ({ ...row, flag: document.rows[n]?.cell('prcp_attributes') ?? '' })),
  }
}
