import {
  daysFromCivil,
  firstDayOfMonth,
  parseInstant,
  parseMonth,
  SECONDS_PER_DAY,
} from '../../../../../oracles/shared/calendar.ts'

const DATE_LENGTH = 'YYYY-MM-DD'.length

/** The day of an observation's time; of a month, its first day. */
export function observationDay(time: string): number {
  // of millions of days, which adapters have checked, nothing is copied
  if (time.length === DATE_LENGTH)
    return daysFromCivil(numberIn(time, 0, 4), numberIn(time, 5, 7), numberIn(time, 8, 10))
  const month = parseMonth(time)
  return month === null ? Math.floor((parseInstant(time) ?? 0) / 1000 / SECONDS_PER_DAY) : firstDayOfMonth(month)
}

function numberIn(text: string, from: number, to: number): number {
  let number = 0
  for (let at = from; at < to; at++) number = 10 * number + text.charCodeAt(at) - ZERO
  return number
}
const ZERO = '0'.charCodeAt(0)
