import { daysFromCivil, formatDay, formatInstant, formatMonth, monthIndex, parseDay } from '../../../shared/calendar.ts'
import { type DateOrder, dateOrderOf } from '../../../shared/intake/dates.ts'
import { plainName } from '../../../shared/intake/dialect.ts'
import { bareName, DAYS, MONTHS, YEARS } from '../../../shared/table/names.ts'
import { readTime as readUsualTime, timeFields as usualFields, timeText as usualText } from '../times.ts'

const HOURS = ['hr', 'hour', 'hh', 'stunde', 'heure', 'hora']
const ISO_WEEKS = ['week', 'iso week', 'isoweek', 'wk', 'kw', 'woche', 'semaine']
/** As the CDC counts them, from Sunday. */
const MMWR_WEEKS = ['mmwr week', 'mmwrweek']
/** Names that count if a file has none of the usual ones. */
const OTHERS = ['period', 'pe', 'period start', 'effectivedatetime', 'year week', 'yearweek', ...ISO_WEEKS]

const bare = (name: string): string => bareName(plainName(name))
const isCalled = (known: readonly string[], name = ''): boolean => known.includes(bare(name.replace(/^.*\./, '')))

/** The fields that say the time, by their names; null if none do. Those of nested records count if the record itself has none. */
export function timeFields(names: readonly string[]): readonly string[] | null {
  const named = (known: readonly string[]) => names.find(name => isCalled(known, name))
  const ends = names.map(name => name.replace(/^.*\./, ''))
  const usual = usualFields(names) ?? usualFields(ends)?.map(end => names[ends.indexOf(end)] ?? end)
  // "Data" is a date in Portuguese, and what was counted in a table of DHIS2
  if (usual === undefined || (isCalled(['data'], usual[0]) && named(OTHERS) !== undefined)) {
    const other = named(OTHERS) ?? names.find(name => name.endsWith('period.start'))
    return other === undefined ? null : [other]
  }
  const [first = ''] = usual
  const [hour, week] = [named(HOURS), named([...ISO_WEEKS, ...MMWR_WEEKS])]
  if (!isCalled(YEARS, first)) return usual
  const hasDay = usual.length > 1 && !isCalled(MONTHS, usual.at(-1))
  if (hasDay) return hour === undefined ? usual : [...usual, hour]
  return week === undefined ? usual : [first, week]
}

/** Makes one text of the fields that say a time: also of year and week, and of a day and its hour. */
export function timeJoiner(names: readonly string[]): (texts: readonly string[]) => string {
  const last = names.at(-1) ?? ''
  const whole = (text = '') => text.replace(/\.0+$/, '')
  if (names.length < 2) return ([text = '']) => text
  const ends = names.map(name => name.replace(/^.*\./, ''))
  if (names.length === 2 && /week|^(?:wk|kw|woche|semaine|semana)$/.test(bare(ends[1] ?? ''))) {
    const mark = isCalled(MMWR_WEEKS, last) ? 'SunW' : 'W'
    return ([year, week]) => `${whole(year)}${mark}${whole(week).replace(/^w/i, '')}`
  }
  const hasHour =
    isCalled([...HOURS, 'time', 'zeit', 'uhrzeit'], last) || (names.length === 4 && isCalled(DAYS, names[2]))
  if (!hasHour) return texts => (texts.every(text => text === '') ? '' : usualText(texts, ends))
  return texts => {
    const hour = whole(texts.at(-1))
    return `${usualText(texts.slice(0, -1), ends)} ${hour.includes(':') ? hour : `${hour}:00`}`
  }
}

/** As observations have it. */
export interface Time {
  time: string
  /** How long the period is that the text names, if longer than `time` shows: `7d` for a week. */
  step?: string
}

/** How a column writes its times. */
export type TimeForm = DateOrder | 'epoch-ms' | 'epoch-s' | null

const COMPACT = /^((?:19|20)\d\d)(\d\d)(\d\d)([01]\d|2[0-4])([0-5]\d)?([0-5]\d)?$/

/** `2023010115` as `2023-01-01 15:00:00`; null if it is no such time. */
function spelledOut(text: string): string | null {
  const [, year, month, day, hour, minute = '00', second = '00'] = COMPACT.exec(text) ?? []
  const date = `${year}-${month}-${day}`
  return parseDay(date) === null ? null : `${date} ${hour}:${minute}:${second}`
}

/** Finds the form from all times of a column. Long numbers count from 1970, unless most of them spell a date and an hour. @throws Refusal */
export function timeFormOf(said: string, cells: readonly { date: string; line: number }[]): TimeForm {
  if (said === 'dmy' || said === 'mdy' || said === 'epoch-ms' || said === 'epoch-s') return said
  const long = cells.filter(({ date }) => /^-?\d{9,14}$/.test(date))
  if (2 * long.filter(({ date }) => spelledOut(date) !== null).length >= long.length) return dateOrderOf(cells)
  return long.some(({ date }) => date.replace('-', '').length > 10) ? 'epoch-ms' : 'epoch-s'
}

const WEEK = /^(\d{4})[- ]?(bi|sun|wed|thu|fri|sat)?w(\d{1,2})(?:-([1-7]))?$/i
/** Days from Thursday, which 1970-01-01 was. */
const FIRST_DAYS: { readonly [day: string]: number } = { thu: 0, fri: 1, sat: 2, sun: 3, wed: 6 }
const MONDAY = 4
/** 1900 to 2200, in ms. */
const [EARLIEST, LATEST] = [-2_208_988_800_000, 7_258_118_400_000]

/**
 * An instant in UTC, a day or a month. Weeks, quarters and years are dated by their beginning. Null for anything else.
 * @param zone minutes east of Greenwich, of times that do not say theirs
 */
export function readTime(text: string, form: TimeForm, zone: number): Time | null {
  if (form === 'epoch-ms' || form === 'epoch-s') {
    const ms = Number(text) * (form === 'epoch-s' ? 1000 : 1)
    return /^-?\d{1,14}$/.test(text) && ms >= EARLIEST && ms < LATEST ? { time: formatInstant(ms) } : null
  }
  if (WEEK.test(text)) return readWeek(text)
  const [, year, part = '', number] = /^(\d{4})(?:[- ]?(q(?=[1-4])|s(?=[12]))(\d))?$/i.exec(text) ?? []
  if (year !== undefined) {
    const months = part === '' ? 12 : part.toLowerCase() === 'q' ? 3 : 6
    return {
      time: formatMonth(monthIndex(Number(year), 1) + (Number(number ?? 1) - 1) * months),
      step: `${months}month`,
    }
  }
  const usual = withUsualClock(spelledOut(text) ?? text)
  const read = usual === null ? null : readUsualTime(usual, form, zone)
  return read && { time: read.time }
}

/** The first week of a year is the one with 4 January: so in ISO 8601, and in DHIS2 also for weeks that begin on another day. */
function readWeek(text: string): Time | null {
  const [, year, kind = '', number, day] = WEEK.exec(text.toLowerCase()) ?? []
  const weekOne = (of: number): number => {
    const fourth = daysFromCivil(of, 1, 4)
    return fourth - ((((fourth - (FIRST_DAYS[kind] ?? MONDAY)) % 7) + 7) % 7)
  }
  const days = kind === 'bi' ? 14 : 7
  const first = weekOne(Number(year)) + (Number(number) - 1) * days
  if (Number(number) < 1 || first >= weekOne(Number(year) + 1)) return null
  return day === undefined ? { time: formatDay(first), step: `${days}d` } : { time: formatDay(first + Number(day) - 1) }
}

const CLOCK = /^(.*[T ])(\d{1,2}):(\d{2})(:\d{2})?(?:[.,]\d+)?(?: ?([ap])m)?( ?(?:z|utc|gmt|[+-]\d{2}(?::?\d{2})?))?$/i

/** With 24 hours, and minutes in its zone. Null for a time of day that there is not. */
function withUsualClock(text: string): string | null {
  const [, date, hours, minutes = '', seconds = '', half, zone = ''] = CLOCK.exec(text) ?? []
  if (date === undefined) return text
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half.toLowerCase() === 'p' ? 12 : 0)
  if (Number(minutes) > 59 || hour * 60 + Number(minutes) > 24 * 60) return null
  return `${date}${hour}:${minutes}${seconds}${/^ ?[+-]\d{2}$/.test(zone) ? `${zone}:00` : zone}`
}

/** Whether a text has a time of day and no zone. */
export const isLocalTime = (text: string): boolean => {
  const match = CLOCK.exec(spelledOut(text) ?? text)
  return match !== null && match[6] === undefined
}
