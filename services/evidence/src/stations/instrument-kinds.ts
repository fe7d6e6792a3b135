import { plainName } from '@nexus/kit/tables/dialect'
import { DAY, durationText, HOUR } from '@nexus/kit/time'
import { usualInterval } from './instrument-times.ts'
import type { ColumnOfValue } from './instrument-values.ts'
import { isRegister } from './signed/reading.ts'

/** What the numbers of a column are, besides `isTotal`. */
export interface Kind extends Pick<ColumnOfValue, 'metric' | 'isTotal'> {
  /** Somebody has confirmed that these are amounts, whatever they look like. */
  isAmount?: boolean | undefined
  /** Each value covers so many seconds, and rows come more often. */
  windowSeconds?: number | undefined
  /** The logger writes no row while it is dry. */
  isSparse?: boolean | undefined
}

/** In the signed unit, in the order of time. */
type Points = readonly { at: number; value: number }[]

const RATE = /rate\b|rate[^a-z]|intensit/
const TOTAL =
  /accum|cumul|today|since(?! (?:the )?(?:last|prev))|\b(?:day|daily|week(?:ly)?|month(?:ly)?|year(?:ly)?|storm|season)\b/
const ADVICE = 'Add --total ever or --total midnight; or --total none, if each row has only new rain'

/** The seconds that each value covers by its name: total_precipitation_24_hours, "Rain last hour", Rain_1h. */
export function windowIn(column: string): number | undefined {
  const name = plainName(column).replaceAll('_', ' ')
  const [, hours] = /(?<![\d.])(\d{1,2}) ?-?(?:h|hrs?|hours?)\b/.exec(name) ?? []
  if (hours !== undefined) return Number(hours) * HOUR || undefined
  return /hourly|(?:last|past) hour/.test(name) ? HOUR : undefined
}

/** The mean of a logger's scans is a small part of their sum. */
export const isAverage = (column: string): boolean =>
  /(?<![a-z])(?:avg|average|mean|mittel(?:wert)?|moy(?:enne)?|promedio)(?![a-z])/.test(plainName(column)) ||
  /[a-z]Avg/.test(column)

/** Some makers give amounts such names too, so this is only a reason to ask. @param interval seconds between rows */
export const doubtAboutName = (column: string, interval: number): string | undefined =>
  interval < DAY / 2 && TOTAL.test(plainName(column).replaceAll('_', ' '))
    ? `"${column}" is a running total by its name. ${ADVICE}`
    : undefined

/** Why the column is not what the mapping says, and what to do; undefined if nothing speaks against it. */
export function doubtAboutKind(column: string, kind: Kind, points: Points): string | undefined {
  const doubt = isRegister(kind.metric)
    ? doubtAboutRegister(points)
    : kind.metric !== 'rain' || kind.isAmount
      ? undefined
      : doubtAboutRain(column, kind, points)
  return doubt && `"${column}" ${doubt}`
}

function doubtAboutRain(column: string, { isTotal, windowSeconds, isSparse }: Kind, points: Points) {
  const name = plainName(column).replaceAll('_', ' ')
  const interval = points.length < 3 ? 0 : usualInterval(points)
  if (RATE.test(name) || (/\/(?:d|day)\b/.test(name) && interval > 0 && interval < DAY / 2))
    return 'is a rate, not an amount. Name another column with --rain'
  if (isTotal) return fallsAnyTime(points) ? 'falls to 0 at any hour, as amounts do. Leave out --total' : undefined
  const window = windowSeconds ?? windowIn(column)
  if (window !== undefined) {
    const [covered, apart] = [durationText(window), durationText(interval)]
    if (!isSparse && interval > 1.1 * window) return `covers ${covered}, but rows are ${apart} apart: rain is lost`
    if (windowSeconds !== undefined || interval === 0 || interval >= 0.9 * window) return undefined
    return `covers ${covered}, but rows are ${apart} apart. Add --window ${window / HOUR}h`
  }
  if (growsEachHour(points)) return 'looks like the total of each hour. Add --window 1h, or --total none'
  return looksLikeTotal(points) ? `looks like a running total. ${ADVICE}` : undefined
}

const fallsIn = (points: Points) => points.filter(({ value }, i) => value < (points[i - 1]?.value ?? value))
const sumOf = (points: Points) => points.reduce((sum, { value }) => sum + value, 0)

/** A meter is exchanged now and then. Amounts, and totals of a day, fall all the time. */
function doubtAboutRegister(points: Points): string | undefined {
  const days = ((points.at(-1)?.at ?? 0) - (points[0]?.at ?? 0)) / DAY
  const falls = fallsIn(points)
  // one wrong number is followed by a return to the old height
  const lasting = points.filter(({ value }, i) => {
    const before = points[i - 1]?.value ?? value
    return value < before && (points[i + 1]?.value ?? 0) < before
  })
  if (lasting.length < 2 || falls.length < days / 4) return undefined
  return 'falls again and again, so it is not the register of the meter. Name the column that only counts up, or add --missing 0 if it shows 0 while the device sleeps'
}

/** A total starts again at one time of day, or seldom. */
function fallsAnyTime(points: Points): boolean {
  const toZero = fallsIn(points).filter(({ value }) => value === 0)
  const hours = Map.groupBy(toZero, ({ at }) => Math.floor((at % DAY) / HOUR))
  const rises = points.filter(({ value }, i) => value > (points[i - 1]?.value ?? value)).length
  const isScattered = hours.size >= 3 && [...hours.values()].every(some => 2 * some.length < toZero.length)
  return isScattered && 20 * toZero.length > rises
}

/** Stretches in which the values are above 0 and never fall. */
function runsIn(points: Points): Points[] {
  const runs: Points[number][][] = []
  points.forEach((point, i) => {
    const before = points[i - 1]?.value ?? 0
    if (point.value <= 0) return
    if (before <= 0 || point.value < before) runs.push([])
    runs.at(-1)?.push(point)
  })
  return runs
}

/** Most of the sum lies in stretches that stay at one height for hours, or only grow. Rain seldom does, and it eases more often than once a day. */
function looksLikeTotal(points: Points): boolean {
  const days = ((points.at(-1)?.at ?? 0) - (points[0]?.at ?? 0)) / DAY
  const eases = points.filter(({ value }, i) => value > 0 && value < 0.8 * (points[i - 1]?.value ?? 0))
  if (eases.length > days + 1) return false
  const isOfTotal = (run: Points) => {
    const heights = [...Map.groupBy(run, ({ value }) => value)]
    const stays = heights.some(
      ([value, same]) => value >= 1 && same.length >= 6 && (same.at(-1)?.at ?? 0) - (same[0]?.at ?? 0) >= 3 * HOUR,
    )
    return stays || (run.length >= 12 && heights.length >= 4 && (run.at(-1)?.value ?? 0) >= 2)
  }
  return 2 * sumOf(runsIn(points).filter(isOfTotal).flat()) > sumOf(points)
}

/** The values grow within hours, and fall only where one ends. */
function growsEachHour(points: Points): boolean {
  const interval = usualInterval(points)
  const falls = fallsIn(points)
  const rises = points.filter(({ value }, i) => value > (points[i - 1]?.value ?? value)).length
  const isOnTheHour = falls.every(({ at }) => at % HOUR <= interval)
  return interval <= HOUR / 4 && falls.length >= 3 && rises >= 2 * falls.length && isOnTheHour
}
