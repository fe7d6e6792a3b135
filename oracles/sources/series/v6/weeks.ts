/** Reads weeks as people write them, by the calendar that the options state. */
import { plainName } from '../../../shared/intake/dialect.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { bareName, DAYS_OF_YEAR, DEKADS, MONTHS, PENTADS, YEARS } from '../../../shared/table/names.ts'
import type { Row } from '../rows.ts'
import { readTime, timeFields, timeJoiner } from '../v3/times.ts'
import { refuse } from '../values.ts'
import type { Edits } from './editable.ts'

/** In both, week 1 is the one with 4 January. */
export const WEEK_CALENDARS = { iso: 'ISO 8601 weeks, from Monday', mmwr: 'MMWR weeks, from Sunday' } as const
export type WeekCalendar = keyof typeof WEEK_CALENDARS

export const WEEK_CHOICES =
  'weeks=iso (ISO 8601: weeks begin on Monday) or weeks=mmwr (MMWR, as the CDC and PAHO count: weeks begin on Sunday)'

/** Every name of a column of weeks has one of these. */
export const MENTIONS_WEEKS = /week|woche|semaine|semana|settimana|\bsem(?:\b|_|epi)|\b(?:wk|kw|se)(?:\b|_)/i

const YEAR = `(?:${[...YEARS, 'anio'].join('|')})`
const KIND = '(?:iso|mmwr|cdc|[eé]pi[a-zéóô]*|calendar|kalender|melde|morbidity|report(?:ing)?)'
const NUMBER = '(?:n[or°º]?|num|number|n[uú]m[eé]ro)'
const WEEK_NAME = new RegExp(
  `^(?:${NUMBER} (?:de |da )?)?(?:${KIND} ?)?(?:${YEAR} ?)?(?:week|wk|woche|semaine|semana|settimana|sem(?= ?epi)|kw|se(?= |$))(?: ?(?:${KIND}|${NUMBER}|of year))?$`,
)
const YEAR_NAME = new RegExp(`^(?:${KIND} ?)?${YEAR}(?: ?${KIND})?$`)

const bare = (name: string): string => bareName(plainName(name.slice(-80).replace(/^.*\.(?=\S)/, '')))
export const isWeekName = (name: string): boolean => WEEK_NAME.test(bare(name).replace(/ ?\(.*\)$/, ''))
export const isYearName = (name: string): boolean => YEAR_NAME.test(bare(name))

function findNamedCalendar(name: string): WeekCalendar | null {
  if (/mmwr|cdc/.test(bare(name))) return 'mmwr'
  return /iso|^kw|kalender/.test(bare(name)) ? 'iso' : null
}

/** Around New Year, a week belongs to another year than some of its days. So the weeks' own year goes before a plain one. */
function findYear(names: readonly string[], calendar: WeekCalendar | null): string | undefined {
  const years = names.filter(isYearName)
  return (
    years.find(name => calendar !== null && findNamedCalendar(name) === calendar) ??
    years.find(name => /[eé]pi|iso|mmwr|cdc/.test(bare(name))) ??
    years[0]
  )
}

/**
 * The fields of a time: as in earlier versions, or else a week with its year. Null if there are none.
 * @param stated chooses the columns of a table that has both calendars
 */
export function findTimeFields(names: readonly string[], stated: WeekCalendar | null = null): readonly string[] | null {
  const usual = timeFields(names)
  const weeks = names.filter(isWeekName)
  const week = weeks.find(name => stated !== null && findNamedCalendar(name) === stated) ?? weeks[0]
  const year = findYear(names, findNamedCalendar(week ?? '') ?? stated)
  const isFiner = usual?.some(name => !isYearName(name) && !isWeekName(name))
  // A month beside the week is only a label.
  if (week === undefined || (isFiner && (usual?.length !== 2 || bare(week) === 'se' || !hasMonth(usual)))) return usual
  return year === undefined ? [week] : [year, week]
}

const hasMonth = (fields: readonly string[]): boolean => timeJoiner(fields)(['2001', '2']) === '2001-2'

const OTHER_PERIODS = [...MONTHS, ...DAYS_OF_YEAR, ...DEKADS, ...PENTADS]

/** Whether a field that the option `time` names beside `weeks` can number weeks. A design's `weeks` reaches its monthly tables too. */
const canNumberWeeks = (field: string): boolean =>
  !OTHER_PERIODS.includes(bare(field)) && !/\b(?:date|datum|fecha|data|time|timestamp)\b|month/.test(bare(field))

const MARK = '(?:(?:w|s|se|wk|kw|sem|week|semana|semaine)\\.? ?)?'
const YEAR_FIRST = new RegExp(`^(\\d{4})[-/ _.]?${MARK}(\\d\\d?)$`)
const YEAR_LAST = new RegExp(`^${MARK}(\\d\\d?)[-/ _.](\\d{4})$`)
const NUMBER_ALONE = new RegExp(`^${MARK}(\\d\\d?)$`)
const ISO_NOTATION = /^\d{4}[- ]?w\d\d?$/i

type Week = readonly [year: string, number: string]

/** Null for any other text, such as a date, or a week that names its first day. */
function readWeek(year: string, text: string): Week | null {
  const plain = text.toLowerCase().replace(/\.0+$/, '')
  const [, alone] = NUMBER_ALONE.exec(plain) ?? []
  if (alone !== undefined) return /^\d{4}(?:\.0+)?$/.test(year) ? [year.slice(0, 4), alone] : null
  const [, first, number] = YEAR_FIRST.exec(plain) ?? []
  if (first !== undefined && number !== undefined) return [first, number]
  const [, before, last] = YEAR_LAST.exec(plain) ?? []
  return before !== undefined && last !== undefined ? [last, before] : null
}

/** Whether most rows have the week of the row before, or one next to it. */
const areInSequence = (weeks: readonly number[]): boolean =>
  5 * weeks.filter((week, n) => Math.abs(week - (weeks[n - 1] ?? week)) <= 1).length > 4 * weeks.length

export interface ReadWeeks {
  /** The field that holds the whole time once the edits are made. Null if the earlier reader dates these rows correctly. */
  field: string | null
  edits: Edits
  /** Null if the field holds dates. */
  calendar: WeekCalendar | null
  /** Neither the options nor the header name the calendar. Only tables that earlier versions read as ISO weeks may leave it open. */
  isAssumed: boolean
  /** If the calendar is assumed: the first day of each week. */
  days?: readonly string[]
}

/**
 * @param fields those of the time
 * @param earlier those that version 3.0.0 takes
 * @param isSaid the options name the fields
 * @returns null if the rows are not by the week. @throws Refusal `ambiguous-week`, `wrong-weeks`, `bad-date`
 */
export function readWeeks(
  rows: readonly Row[],
  { fields, earlier, isSaid }: { fields: readonly string[]; earlier: readonly string[] | null; isSaid: boolean },
  stated: WeekCalendar | null,
): ReadWeeks | null {
  const field = fields.at(-1) ?? ''
  const isNamed = isWeekName(field) || (isSaid && stated !== null && canNumberWeeks(field))
  if (fields.length > 2 || (!isNamed && stated === null)) return null
  const cells = rows.flatMap(row => {
    const [year, text] = [fields.length > 1 ? (row.cell(fields[0] ?? '') ?? '') : '', row.cell(field) ?? '']
    const week = isNamed || ISO_NOTATION.test(text) ? readWeek(year, text) : null
    return year + text === '' ? [] : [{ row, text, week }]
  })
  const join = timeJoiner(earlier ?? [])
  const readBefore = (row: Row) => readTime(join((earlier ?? []).map(name => row.cell(name) ?? '')), null, 0)
  const numbered = cells.filter(({ week }) => week !== null)
  if (numbered.length === 0) {
    const hasDates = isNamed && cells.some(({ text }) => /\d{4}\D/.test(text) || /\D\d{4}/.test(text))
    const isNew = hasDates && cells.some(({ row }) => readBefore(row) === null || earlier?.at(-1) !== field)
    return isNew && fields.length === 1 ? { field, edits: new Map(), calendar: null, isAssumed: false } : null
  }
  // In a table by the year or month, such a column is a measurement: the week of sowing, or a standard error.
  const isOtherTime = earlier !== null && earlier.at(-1) !== field && stated === null
  if (isOtherTime && new Set(cells.map(({ row }) => readBefore(row)?.time)).size === cells.length) return null
  if (isOtherTime && bare(field) === 'se' && !areInSequence(cells.map(({ week }) => Number(week?.[1])))) return null

  const named = findNamedCalendar(field)
  if (named !== null && stated !== null && named !== stated)
    throw new Refusal(
      'wrong-weeks',
      `the column "${excerpt(field)}" has ${WEEK_CALENDARS[named]}, and the settings say weeks=${stated}: correct one of them`,
      { param: 'weeks' },
    )
  const calendar = stated ?? named
  const spell = ([year, number]: Week) => `${year}${calendar === 'mmwr' ? 'Sun' : '-'}W${number.padStart(2, '0')}`
  const isAsBefore = numbered.every(({ row, week }) => {
    const before = readBefore(row)
    return before?.step === '7d' && week !== null && before.time === readTime(spell(week), null, 0)?.time
  })
  if (isAsBefore) {
    const days = calendar === null && { days: numbered.map(({ row }) => readBefore(row)?.time ?? '') }
    return { field: null, edits: new Map(), calendar: calendar ?? 'iso', isAssumed: calendar === null, ...days }
  }
  if (calendar === null)
    throw new Refusal(
      'ambiguous-week',
      `the column "${excerpt(field)}" numbers weeks, and does not say by which calendar: add ${WEEK_CHOICES}`,
      { param: 'weeks' },
    )
  const edits = new Map<Row, string>()
  for (const { row, text, week } of isNamed ? cells : numbered) {
    if (week === null) throw refuse(row, 'bad-date', `"${excerpt(text)}" is not a week such as 5, 202405 or 2024-W05`)
    if (readTime(spell(week), null, 0) === null)
      throw refuse(
        row,
        'bad-date',
        `${week[0]} has no week ${week[1]} in ${WEEK_CALENDARS[calendar]}: check the row, and choose ${WEEK_CHOICES}`,
      )
    edits.set(row, spell(week))
  }
  return { field, edits, calendar, isAssumed: false }
}

/** @throws Refusal */
export function readCalendar(option: unknown): WeekCalendar | null {
  if (option === undefined || option === null) return null
  if (option === 'iso' || option === 'mmwr') return option
  throw new Refusal('bad-param', `unknown weeks=${excerpt(`${option}`)}; use ${WEEK_CHOICES}`, { param: 'weeks' })
}
