import { DAY_MS } from '@nexus/kit/time'
import { z } from 'zod'
import { isPublicHoliday } from './holidays.ts'

/** When a bank makes payments. Without a cut-off time, it is the day on which it gets the file, if banks are open. */
export const businessDays = z.strictObject({
  /** Files that come later count for the next day, such as `15:30`. */
  cutOff: z
    .string()
    .regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'must be a time such as 15:30')
    .optional(),
  timeZone: z.string().refine(isTimeZone, 'must be a time zone such as Europe/Berlin').default('UTC'),
  /** Days of the week on which the bank is closed: 1 is Monday. */
  weekend: z.array(z.int().min(1).max(7)).max(6).optional(),
  /** Further days on which the bank is closed, such as `2026-12-24`. */
  holidays: z.array(z.iso.date('must be a date such as 2026-12-24')).default([]),
  /** The bank is also closed on the public holidays of this country, except for payments in euros. */
  country: z
    .string()
    .regex(/^[A-Z]{2}$/, 'must be the code of a country, such as KE')
    .optional(),
})
export type BusinessDays = z.infer<typeof businessDays>

function isTimeZone(name: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }) !== null
  } catch {
    return false
  }
}

/** Weekends that are not Saturday and Sunday. */
const WEEKENDS: readonly (readonly [readonly number[], string])[] = [
  [[5, 6], 'BD BH DZ EG IL IQ JO KW LY MV OM PS QA SA SD SY YE'],
  [[5, 7], 'BN'],
  [[4, 5], 'AF'],
  [[5], 'IR'],
  [[6], 'NP'],
]
const USUAL_WEEKEND: readonly number[] = [6, 7]
export const weekendOf = (country: string): number[] => [
  ...(WEEKENDS.find(([, countries]) => countries.split(' ').includes(country))?.[0] ?? USUAL_WEEKEND),
]

/** Easter Sunday in the Gregorian calendar, by the algorithm of Meeus, as a date. */
function easter(year: number): number {
  const [century, place] = [Math.floor(year / 100), year % 19]
  const epact =
    (19 * place +
      century -
      Math.floor(century / 4) -
      Math.floor((century - Math.floor((century + 8) / 25) + 1) / 3) +
      15) %
    30
  const weekday = (32 + 2 * (century % 4) + 2 * Math.floor((year % 100) / 4) - epact - (year % 4)) % 7
  const late = Math.floor((place + 11 * epact + 22 * weekday) / 451)
  const days = epact + weekday - 7 * late + 114
  return Date.UTC(year, Math.floor(days / 31) - 1, (days % 31) + 1)
}

const dateOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10)

/** Days on which the payment system of the euro (TARGET) is closed, besides weekends. */
export const targetHolidays = (year: number): string[] => [
  ...['01-01', '05-01', '12-25', '12-26'].map(day => `${year}-${day}`),
  ...[-2, 1].map(days => dateOf(easter(year) + days * DAY_MS)),
]

/** The day on which a bank can make payments whose file comes at this time. */
export function executionDate(
  sentAt: string,
  currency: string,
  { cutOff, timeZone, holidays, country, weekend }: BusinessDays,
): string {
  // Sweden writes dates as ISO 8601 does.
  const [date = '', time = ''] = new Date(sentAt).toLocaleString('sv', { timeZone }).split(' ')
  let day = Date.parse(`${date}T00:00:00Z`) + (cutOff !== undefined && time >= cutOff ? DAY_MS : 0)
  // TARGET has the usual weekend in all countries. Settings that were stored before weekends were known keep their days.
  const closed = currency === 'EUR' ? USUAL_WEEKEND : (weekend ?? USUAL_WEEKEND)
  const isClosed = () =>
    closed.includes(new Date(day).getUTCDay() || 7) ||
    holidays.includes(dateOf(day)) ||
    (currency === 'EUR'
      ? targetHolidays(new Date(day).getUTCFullYear()).includes(dateOf(day))
      : country !== undefined && isPublicHoliday(dateOf(day), country))
  while (isClosed()) day += DAY_MS
  return dateOf(day)
}
