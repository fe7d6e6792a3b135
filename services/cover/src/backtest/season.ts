import { inputError } from '@nexus/kit/errors'
import { readDate } from '@nexus/kit/tables/dates'
import {
  civilFromDays,
  daysFromCivil,
  firstDayOfMonth,
  formatDay,
  monthIndex,
} from '../../../../oracles/shared/calendar.ts'

interface MonthDay {
  month: number
  day: number
}

/** The same days of each year, both included. A season that crosses New Year belongs to the year in which it begins. */
export interface Season {
  from: MonthDay
  to: MonthDay
}

/** A season of one year, in day numbers: `[first, end)`. */
export interface SeasonDays {
  year: number
  first: number
  end: number
}

/** Reads `03-01..05-31`, `1 Mar to 31 May` and the like. @throws NexusError `bad-season` */
export function parseSeason(text: string): Season {
  const [from, to, ...more] = text.split(/\s*(?:\.{2,}|…|–|\bto\b)\s*/).map(monthDay)
  if (!from || !to || more.length > 0)
    throw inputError(
      'bad-season',
      `invalid season "${text}": expected its first and last day as month and day, such as 03-01..05-31 or "1 Mar to 31 May"`,
      { season: text },
    )
  return { from, to }
}

/** 2000 was a leap year, so 29 February exists. */
function monthDay(text: string): MonthDay | null {
  const date = readDate(`2000-${text.trim()}`, null) ?? readDate(`${text.trim()} 2000`, null)
  return date?.kind === 'day' ? civilFromDays(date.position) : null
}

export const crossesNewYear = ({ from, to }: Season): boolean =>
  to.month < from.month || (to.month === from.month && to.day < from.day)

/** Of the first day, in a leap year. */
export const dayOfYear = ({ from }: Season): number =>
  daysFromCivil(2000, from.month, from.day) - daysFromCivil(2000, 1, 1)

/** How many years after `first` a season begins that belongs to the same cover: 0, or 1 after New Year. */
export const yearsAfter = (first: Season, season: Season): number => (dayOfYear(season) < dayOfYear(first) ? 1 : 0)

/** A season that ends on 29 February ends with the month in each year. */
export function seasonDays(season: Season, year: number): SeasonDays {
  const { from, to } = season
  const endMonth = monthIndex(crossesNewYear(season) ? year + 1 : year, to.month)
  const end = Math.min(firstDayOfMonth(endMonth) + to.day, firstDayOfMonth(endMonth + 1))
  return { year, first: daysFromCivil(year, from.month, from.day), end }
}

/** All seasons that have a day in `[from, to)`, oldest first. */
export function seasonsWithin(season: Season, from: number, to: number): SeasonDays[] {
  const seasons: SeasonDays[] = []
  for (let { year } = civilFromDays(from - 366); ; year++) {
    const days = seasonDays(season, year)
    if (days.first >= to) return seasons
    if (days.end > from) seasons.push(days)
  }
}

/** `2004`, or `2004/2005` for a season that crosses New Year. */
export const seasonName = (season: Season, year: number): string =>
  crossesNewYear(season) ? `${year}/${year + 1}` : `${year}`

/** `03-01..05-31`, as `parseSeason` reads it. */
export const seasonText = ({ from, to }: Season): string =>
  [from, to].map(({ month, day }) => formatDay(daysFromCivil(2000, month, day)).slice(5)).join('..')
