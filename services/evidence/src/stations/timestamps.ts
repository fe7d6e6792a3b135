import { inputError } from '@nexus/kit/errors'
import { SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import { type DateOrder, readDate } from '../../../../oracles/shared/intake/dates.ts'

const TIME =
  /^(.*?)(?:[T ,]+(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,]\d+)?)?(?:\s?([ap])\.?\s?m\.?)?(?: ?(z|utc|gmt|[+-]\d{2}:?\d{2}))?)?$/i
const SHORT_YEAR_FIRST = /^\d\d(?=[-/.]\d\d?[-/.]\d\d?$)/

/** What comes first in a date. `ymd` is for years of two digits, as in 26/12/14. */
export type LoggerDates = DateOrder | 'ymd'

const OFFSET = /^([+-])(\d{2}):?(\d{2})$/

/** Seconds that clocks are ahead of UTC, for `UTC` and `+03:00`. Loggers keep one offset all year. @throws NexusError `bad-zone` */
export function parseOffset(text: string): number {
  const seconds = offsetIn(text)
  if (seconds !== null) return seconds
  throw inputError('bad-zone', `invalid time zone "${text}": expected UTC or an offset such as +03:00`, { text })
}

function offsetIn(text: string): number | null {
  if (/^(?:utc|gmt|z)$/i.test(text)) return 0
  const [, sign, hours, minutes] = OFFSET.exec(text) ?? []
  const seconds = Number(hours) * 3_600 + Number(minutes) * 60
  if (sign === undefined || seconds > 14 * 3_600 || Number(minutes) > 59) return null
  return sign === '-' ? -seconds : seconds
}

/**
 * Reads times as loggers and spreadsheets write them, into unix seconds; null for anything else. A date alone is its midnight.
 * @param offset of times that do not state their own, in seconds
 */
export function timestampReader(offset: number, order: LoggerDates | null): (text: string) => number | null {
  // rows of a day follow each other
  let [lastDate, lastDay]: [string, number | null] = ['', null]
  return text => {
    const match = TIME.exec(text)
    if (match === null) return null
    const [, date = '', hour = '0', minute = '0', second = '0', half, zone] = match
    if (date !== lastDate) {
      const read = order === 'ymd' ? readDate(date.replace(SHORT_YEAR_FIRST, '20$&'), null) : readDate(date, order)
      ;[lastDate, lastDay] = [date, read?.kind === 'day' ? read.position : null]
    }
    const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (half.toLowerCase() === 'p' ? 12 : 0)
    const seconds = hours * 3_600 + Number(minute) * 60 + Number(second)
    const ahead = zone === undefined ? offset : offsetIn(zone)
    if (lastDay === null || ahead === null || seconds > SECONDS_PER_DAY || Number(minute) > 59) return null
    return lastDay * SECONDS_PER_DAY + seconds - ahead
  }
}
