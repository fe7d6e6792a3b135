import { inputError } from '@nexus/kit/errors'
import { DAY_MS } from '@nexus/kit/time'

/** Whether a text such as 2026-05-04 is a day of the calendar. */
export const isDay = (text: string): boolean =>
  /^\d{4}-\d\d-\d\d$/.test(text) && new Date(text).toJSON()?.startsWith(text) === true

/** @throws NexusError `bad-day` */
export function requireDay(text: string): string {
  if (!isDay(text)) throw inputError('bad-day', `invalid day "${text}": expected one such as 2026-05-04`, { day: text })
  return text
}

export const addDays = (day: string, days: number): string =>
  new Date(Date.parse(day) + days * DAY_MS).toISOString().slice(0, 10)
