/** Turns what only this version reads into a document and options for the earlier readers. It leaves any other input as it is. */
import { dialectOf, plainName } from '../../../shared/intake/dialect.ts'
import { type DecimalMark, decimalMarkOf } from '../../../shared/intake/numbers.ts'
import { tableText } from '../../../shared/intake/table-text.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import { holds, readConditions } from '../conditions.ts'
import type { Row } from '../rows.ts'
import { membersOf } from '../v2/members.ts'
import { readTime, timeFields } from '../v3/times.ts'
import { type Editable, encode, findColumn, openDocument, withListedRecords } from './editable.ts'
import {
  createScaler,
  HAS_LONG_NUMBER,
  isUsualFactor,
  keepDigits,
  needsFactorFirst,
  readFactor,
  suggestFactor,
} from './numbers.ts'
import {
  findTimeFields,
  MENTIONS_WEEKS,
  type ReadWeeks,
  readCalendar,
  readWeeks,
  WEEK_CALENDARS,
  WEEK_CHOICES,
} from './weeks.ts'

export interface Prepared {
  bytes: Uint8Array
  options: Params
  /** Null unless its rows are by the week. */
  weeks: ReadWeeks | null
  /** Continues the sentence on how the input was read. */
  remark: string
  /** Its values were multiplied, and now have a decimal point. */
  isScaled: boolean
}

interface Draft {
  text: string
  options: Params
}

export const NOT_STATED_WEEKS = `${WEEK_CALENDARS.iso} (the table does not say)`
export const UNUSED_WEEKS = 'not read by numbers of weeks'
/** The widest bounds. A reader that has bounds takes no number within them for a code. */
const UNBOUNDED = { min: '-999999999999999', max: '999999999999999' }

const textOf = (options: Params, name: string): string => `${options[name] ?? ''}`

/** @param stated the decimal mark, if the feed states it. @throws Refusal */
export function prepare(bytes: Uint8Array, all: Params, stated: DecimalMark | null = null): Prepared {
  const { weeks, verbatim = 'false', ...given } = all
  if (!['true', 'false'].includes(`${verbatim}`))
    throw new Refusal('bad-param', 'verbatim must be true or false', { param: 'verbatim' })
  const isVerbatim = `${verbatim}` === 'true'
  const original = tableText(bytes)
  const text = withListedRecords(original, textOf(given, 'rows'), textOf(given, 'value'))
  const dated = withWeeks({ text, options: isVerbatim ? { ...UNBOUNDED, ...given } : given }, weeks)
  const read = withLongNumbers(dated, isVerbatim, stated)
  const { options, isScaled = false } = read
  const prepared = read.text === original ? bytes : encode(read.text)
  return { bytes: prepared, options, weeks: dated.weeks ?? null, remark: describeWeeks(dated.weeks, weeks), isScaled }
}

function describeWeeks(weeks: ReadWeeks | undefined, option: unknown): string {
  if (!weeks?.calendar) return readCalendar(option) === null ? '' : `; ${UNUSED_WEEKS}`
  return `; ${weeks.isAssumed ? NOT_STATED_WEEKS : WEEK_CALENDARS[weeks.calendar]}`
}

/** @throws Refusal */
function open({ text, options }: Draft, isHeader?: (names: readonly string[]) => boolean): Editable {
  const time = textOf(options, 'time').split(',').filter(Boolean)
  return openDocument(text, {
    rows: textOf(options, 'rows'),
    needed: [...time, ...listValueFields(options)],
    isHeader: isHeader ?? (names => time.length > 0 || findTimeFields(names) !== null),
  })
}

function listValueFields(options: Params): readonly string[] {
  const value = textOf(options, 'value')
  return value === '' ? [] : (membersOf(value) ?? [value])
}

/** Null for a document that cannot be opened: the earlier readers say why. */
function tryOpen(...input: Parameters<typeof open>): Editable | null {
  try {
    return open(...input)
  } catch (error) {
    if (error instanceof Refusal) return null
    throw error
  }
}

function listCounted({ document }: Editable, options: Params): readonly Row[] {
  const where = readConditions(textOf(options, 'where'))
  return document.rows.filter(row => where.every(condition => holds(condition, row)))
}

/** The header, or the first record, stands within so many characters. */
const HEAD = 139_264

const withoutBlanks = (text: string): string => text.replaceAll(' ', '\u00a0')

/** A title such as "Cases by week" passes for a header whose columns are separated by blanks. Without those, it does not. */
function withPlainTitle({ text, options }: Draft): Draft {
  if (/^\s*[[{<]/.test(text)) return { text, options }
  const isHeader = (names: readonly string[]) => names.length > 1 && findTimeFields(names) !== null
  const header = dialectOf(withoutBlanks(text.slice(0, HEAD)), isHeader)
  const titles = text.split('\n', (header?.headerLine ?? 1) - 1)
  const plain = titles.map(line => (dialectOf(line, isHeader) ? withoutBlanks(line) : line)).join('\n')
  return { text: plain + text.slice(plain.length), options }
}

function withWeeks(draft: Draft, option: unknown): Draft & { weeks?: ReadWeeks } {
  const stated = readCalendar(option)
  if (stated === null && !MENTIONS_WEEKS.test(draft.text.slice(0, HEAD))) return draft
  const { text, options } = withPlainTitle(draft)
  const opened = tryOpen({ text, options })
  if (opened === null) return draft
  const said = options['time'] ? textOf(options, 'time').split(',') : null
  const { names } = opened.document
  const fields = said ?? findTimeFields(names, stated)
  const weeks =
    fields &&
    readWeeks(
      listCounted(opened, options),
      { fields, earlier: said ?? timeFields(names), isSaid: said !== null },
      stated,
    )
  if (!weeks) return draft
  const { field, edits } = weeks
  if (field === null) return { text, options, weeks }
  return { text: edits.size > 0 ? opened.rewrite(field, edits) : text, options: { ...options, time: field }, weeks }
}

function withLongNumbers(draft: Draft, isVerbatim: boolean, stated: DecimalMark | null): Draft & { isScaled?: true } {
  const { text, options } = draft
  const factor = textOf(options, 'factor') || '1'
  const isUsual = isUsualFactor(factor)
  if (!isUsual) readFactor(factor)
  const [field, other] = listValueFields(options)
  if (field === undefined || other !== undefined) return draft
  if (isUsual && ((factor === '1' && !isVerbatim) || !HAS_LONG_NUMBER.test(text))) return draft
  const opened = isUsual ? tryOpen(draft) : open(draft)
  if (opened === null) return draft
  const cells = listCounted(opened, options).flatMap(row => {
    const value = row.cell(field)
    return value ? [{ row, line: row.line, value }] : []
  })
  if (isUsual && !cells.some(({ value }) => HAS_LONG_NUMBER.test(value))) return draft
  const mark = stated ?? decimalMarkOf(cells.filter(({ value }) => /\d/.test(value)))
  if (isUsual && !cells.some(({ value }) => needsFactorFirst(value, mark, factor))) {
    const kept = cells.flatMap(({ row, value }) => {
      const longer = isVerbatim ? keepDigits(value, mark) : null
      return longer === null ? [] : [[row, longer] as const]
    })
    return kept.length === 0 || /^\s*</.test(text) ? draft : { options, text: opened.rewrite(field, new Map(kept)) }
  }
  const scale = createScaler(factor, mark, [...textOf(options, 'missing').split(','), ...opened.document.missing])
  const { missing: _, ...others } = options
  return {
    text: opened.rewrite(field, new Map(cells.map(({ row, value }) => [row, scale(value)]))),
    // Any factor but "1" keeps the earlier readers from converting the unit as well.
    options: { ...others, factor: '1.0' },
    isScaled: true,
  }
}

const LIKE_A_WEEK = /"\d{4}-?(?:1[3-9]|[2-4]\d|5[0-3])" is not a time/

/** Names the cause where the earlier readers blame something else: weeks or a column of times with an unknown name, or too many digits. */
export function explain(refusal: Refusal, { bytes, options }: Prepared): Refusal {
  if (refusal.code === 'bad-date' && LIKE_A_WEEK.test(refusal.message))
    return new Refusal(
      'bad-date',
      `${refusal.message}. If the table numbers its weeks, name their columns with time=, and add ${WEEK_CHOICES}`,
      refusal.details,
    )
  const [field] = listValueFields(options)
  if (field === undefined || !['no-column', 'implausible', 'bad-value'].includes(refusal.code)) return refusal
  if (refusal.code === 'no-column') return findUnknownTime(bytes, options) ?? refusal
  const row = tryOpen({ text: tableText(bytes), options })?.document.rows.find(({ line }) => line === refusal.line)
  const value = row?.cell(field) ?? ''
  const factor = suggestFactor(value)
  if (row === undefined || factor === null) return refusal
  return new Refusal(
    'too-many-digits',
    `row ${row.line}: ${excerpt(value)} has more than 15 whole digits. Read it in a larger unit with a power of ten, such as factor=${factor}; an amount in wei takes factor=1e-18`,
    { line: row.line, param: 'factor' },
  )
}

/** The refusal of a table that has the column of values, and none with a usual name of a time. Null for any other input. @throws Refusal */
export function findUnknownTime(bytes: Uint8Array, options: Params): Refusal | null {
  const [[value], text] = [listValueFields(options), tableText(bytes)]
  if (value === undefined || options['time'] !== undefined || /^\s*[[{<]/.test(text)) return null
  const head = text.slice(0, HEAD)
  if (dialectOf(withoutBlanks(head), names => names.length > 1 && findTimeFields(names) !== null)) return null
  // Blanks separate nothing here, since a title such as "Cases by district" is no header.
  const header = dialectOf(withoutBlanks(head), names => names.length > 1 && findColumn(names, plainName(value)) >= 0)
  const table = header && {
    text: head
      .split('\n')
      .slice(header.headerLine - 1, header.headerLine + 20)
      .join('\n'),
    options,
  }
  const { names = [], rows = [] } = (table && tryOpen(table, () => true)?.document) ?? {}
  if (rows.length === 0) return null
  const isTime = (text: string) => text.length > 4 && readTime(text, null, 0) !== null
  const likely = names.find(name => rows.some(row => isTime(row.cell(name) ?? '')))
  return new Refusal(
    'no-column',
    `the table has the column ${excerpt(value)}, but none of its columns is known as one of times: name that with time=${excerpt(likely ?? 'NAME')}`,
    { param: 'time' },
  )
}
