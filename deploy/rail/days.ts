/** The file's days have no year, such as "04-30", so that a renewal changes one number. Results are unix seconds. */
import { parseUtcSeconds } from '@nexus/kit/time'

export const yearOf = (at: number): number => new Date(at * 1_000).getUTCFullYear()
export const dayIn = (year: number, day: string): number => parseUtcSeconds(`${year}-${day}T00:00:00Z`)

export const firstDayFrom = (at: number, day: string): number =>
  dayIn(yearOf(at) + (dayIn(yearOf(at), day) < at ? 1 : 0), day)

export const lastDayBefore = (at: number, day: string): number => dayIn(yearOf(firstDayFrom(at, day)) - 1, day)
