import { DAY_MS } from '../time.ts'

/** Days since 1970-01-01 of a day in the Gregorian calendar. */
export const daysFromCivil = (year: number, month: number, day: number): number =>
  new Date(0).setUTCFullYear(year, month - 1, day) / DAY_MS

/** `YYYY-MM-DD` of days since 1970-01-01. */
export const formatDay = (days: number): string => new Date(days * DAY_MS).toISOString().slice(0, 10)

/** Months since 0000-01. */
export const monthIndex = (year: number, month: number): number => year * 12 + month - 1
