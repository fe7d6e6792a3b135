import { dateOrderOf, readDate } from '../../../shared/intake/dates.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { DatedRow } from '../../csv/v2/parse.ts'
import type { Layout } from './layout.ts'

const MIDNIGHT = /[T ]0?0:00(?::00(?:\.0+)?)?$/
const TIME_OF_DAY = /[T ]\d{1,2}:\d{2}/

export interface DatedRows {
  kind: 'day' | 'month'
  /** In order of time. Only levels can have several in a day. */
  rows: readonly DatedRow[]
  isStampedAtEnd: boolean
}

/** @throws Refusal */
export function dateRows(
  { rows, text }: Layout,
  quantity: string,
  { dates, stamp }: { dates: string; stamp: string },
): DatedRows {
  if (dates !== '' && dates !== 'dmy' && dates !== 'mdy')
    throw new Refusal('bad-param', `dates must be dmy or mdy, not "${excerpt(dates)}"`, { param: 'dates' })
  if (!['', 'end', 'begin'].includes(stamp))
    throw new Refusal('bad-param', `stamp must be end or begin, not "${excerpt(stamp)}"`, { param: 'stamp' })
  const order = dates || dateOrderOf(rows)
  const kind = readDate(rows[0]?.date ?? '', order)?.kind ?? 'day'
  // Campbell's loggers number their records, and write the time at which a record ends.
  const isLogger =
    /^"?timestamp"?[,;\t]"?record"?[,;\t]/im.test(text.slice(0, 8_192)) &&
    rows.slice(0, 16).every(({ date }) => MIDNIGHT.test(date))
  const isStampedAtEnd = kind === 'day' && (stamp === 'end' || (stamp === '' && isLogger))
  const dated = rows.map(({ line, date, value, flag, period }): DatedRow => {
    const read = readDate(date, order)
    if (read === null) {
      const advice = /^\d{5}$/.test(date) ? ': spreadsheets count days so; format the column as dates' : ''
      throw refuse({ line, date }, 'bad-date', `is not a date such as 2023-03-01${advice}`)
    }
    if (read.kind !== kind) throw refuse({ line, date }, 'mixed-dates', `is a ${read.kind} among ${kind}s`)
    return { line, date, value, flag, period, position: read.position - (isStampedAtEnd ? 1 : 0) }
  })
  // Rain is often typed in by hand, and then a date out of order is a wrong one.
  if (quantity !== 'rain') dated.sort((a, b) => a.position - b.position)
  else if ((dated[1]?.position ?? Infinity) < (dated[0]?.position ?? 0) && dated.length > 2) dated.reverse()
  dated.forEach((row, n) => {
    const before = dated[n - 1]
    if (before === undefined || before.position < row.position) return
    if (before.position > row.position) throw refuse(row, 'out-of-order', 'is out of order')
    if (quantity !== 'level' || !TIME_OF_DAY.test(row.date))
      throw refuse(row, 'duplicate-date', `comes twice: give one value for each ${kind}`)
  })
  return { kind, rows: dated, isStampedAtEnd }
}

/** A remark on rows that have a value and no date. */
export function describeUndated([first, ...others]: readonly { line: number }[]): string {
  if (first === undefined) return ''
  return `; left out for lack of a date: line ${first.line}${others.length > 0 ? ` and ${others.length} more` : ''}`
}

const refuse = ({ line, date }: { line: number; date: string }, code: string, problem: string): Refusal =>
  new Refusal(code, `line ${line}: "${excerpt(date)}" ${problem}`, { line })
