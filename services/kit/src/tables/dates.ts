import { Refusal } from '../refusal.ts'
import { daysFromCivil, formatDay, monthIndex } from './days.ts'

/** Which number comes first in 01/03/2023. */
export type DateOrder = 'dmy' | 'mdy'

export interface ReadDate {
  kind: 'day' | 'month'
  /** Day number, or months since 0000-01. */
  position: number
}

const TIME = /[T ]\d{1,2}:\d{2}(?::\d{2}(?:[.,]\d+)?)?(?: ?(?:[ap]m|z|utc|gmt|[+-]\d{2}:?\d{2}))?$/i
const YEAR_FIRST = /^(\d{4})([-/.])(\d{1,2})(?:\2(\d{1,2}))?$/
const COMPACT = /^(\d{4})(\d{2})(\d{2})?(?:\.0+)?$/
const YEAR_LAST = /^(\d{1,2})([-/.])(\d{1,2})\2(\d{4})$/
const DAY_NAME_YEAR = /^(?:(\d{1,2})(?:st|nd|rd|th|er|\.)?[ /-]?(?:de )?)?(\p{L}{3,12})\.?,?[ /-]?(?:de )?(\d{4})$/u
const NAME_DAY_YEAR = /^(\p{L}{3,12})\.? (\d{1,2})(?:st|nd|rd|th)?,? (\d{4})$/u

/** Beginnings of the names of months in English, German, French, Spanish, Portuguese, Italian and Dutch. */
const MONTHS: readonly (readonly string[])[] = [
  ['jan', 'ene', 'gen', 'jän'],
  ['feb', 'fev', 'fév'],
  ['mar', 'mär', 'maa', 'mrt', 'mrz'],
  ['apr', 'avr', 'abr'],
  ['may', 'mai', 'mag', 'mei'],
  ['jun', 'juin', 'giu'],
  ['jul', 'juil', 'lug'],
  ['aug', 'aou', 'aoû', 'ago'],
  ['sep', 'set'],
  ['oct', 'okt', 'out', 'ott'],
  ['nov'],
  ['dec', 'déc', 'dez', 'dic'],
]

/** Finds the order of day and month from all dates of a column. Null: no date needs one. @throws Refusal where it stays open. */
export function dateOrderOf(cells: readonly { date: string; line: number }[]): DateOrder | null {
  let unclear: { date: string; line: number } | null = null
  for (const { date, line } of cells) {
    const match = YEAR_LAST.exec(withoutTime(date))
    if (match === null) continue
    const [first, second] = [Number(match[1]), Number(match[3])]
    if (first > 12 || match[2] === '.') return 'dmy'
    if (second > 12) return 'mdy'
    if (first !== second) unclear ??= { date, line }
  }
  if (unclear === null) return null
  const [first = '', second = '', year] = withoutTime(unclear.date).split(/\D/)
  const [asDmy, asMdy] = [`${year}-${pad(second)}-${pad(first)}`, `${year}-${pad(first)}-${pad(second)}`]
  const problem = `line ${unclear.line}: "${unclear.date}" can be ${asDmy} or ${asMdy}`
  throw new Refusal('ambiguous-date', `${problem}; add dates=dmy (day first) or dates=mdy (month first)`, {
    line: unclear.line,
    problem,
  })
}

/** The day or month that a text names, without its time of day; null for anything else and for days that do not exist. */
export function readDate(text: string, order: DateOrder | null): ReadDate | null {
  const date = withoutTime(text)
  const ymd = YEAR_FIRST.exec(date)
  if (ymd !== null) return dateOf(ymd[1], ymd[3], ymd[4])
  const compact = COMPACT.exec(date)
  if (compact !== null) return dateOf(compact[1], compact[2], compact[3])
  const numbers = YEAR_LAST.exec(date)
  if (numbers !== null)
    return order === 'mdy' ? dateOf(numbers[4], numbers[1], numbers[3]) : dateOf(numbers[4], numbers[3], numbers[1])
  const words = date.replace(/^\p{L}+, /u, '').toLowerCase()
  const dayFirst = DAY_NAME_YEAR.exec(words)
  if (dayFirst !== null) return dateOf(dayFirst[3], monthNamed(dayFirst[2]), dayFirst[1])
  const nameFirst = NAME_DAY_YEAR.exec(words)
  return nameFirst === null ? null : dateOf(nameFirst[3], monthNamed(nameFirst[1]), nameFirst[2])
}

/** From year, month and, where there is one, day, as digits. */
export function dateOf(year?: string, month?: string, day?: string): ReadDate | null {
  const [y, m] = [Number(year), Number(month)]
  if (!/^\d{4}$/.test(year ?? '') || !/^\d{1,2}$/.test(month ?? '') || m < 1 || m > 12) return null
  if (day === undefined) return { kind: 'month', position: monthIndex(y, m) }
  if (!/^\d{1,2}$/.test(day)) return null
  const position = daysFromCivil(y, m, Number(day))
  return formatDay(position).endsWith(`-${pad(String(m))}-${pad(day)}`) ? { kind: 'day', position } : null
}

const withoutTime = (text: string): string => text.replace(TIME, '')
const pad = (digits: string): string => digits.padStart(2, '0')

function monthNamed(name = ''): string | undefined {
  const at = MONTHS.findIndex(starts => starts.some(start => name.startsWith(start)))
  return at < 0 ? undefined : String(at + 1)
}
