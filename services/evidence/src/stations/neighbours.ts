import { distanceMetres, type Place } from '../../../../oracles/models/math/haversine.ts'
import { SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import type { Records } from './series.ts'

export interface Neighbour {
  station: string
  km: number
  /** Of the days that are compared. */
  mm: number
}

export interface Blocked {
  /** Days with records, all of them dry. */
  days: number
  /** First and last of them, as days since 1970. */
  from: number
  to: number
  /** The middle one of the sums of the neighbours. */
  neighboursMm: number
  neighbours: readonly Neighbour[]
}

export interface Daily {
  station: string
  place: Place | null
  /** Rain in mm of each day since 1970 whose records are complete, in the order of time. */
  days: ReadonlyMap<number, number>
}

const MIN_DAYS = 3
const MIN_NEIGHBOURS = 2
const MAX_NEIGHBOURS = 5
const MAX_KM = 30
const MIN_MM = 20
/** 30 km along a meridian are 0.27 degrees: others are too far, whatever their longitude. */
const MAX_DEGREES = 0.28
/** Of its records, for a day to be complete; of the days, for a neighbour to count. */
const ENOUGH = { records: 0.8, days: 0.5 }

/** Sums by day of the loggers' clocks. A day that misses records is missing, not dry. */
export function dailyRain({ at, rain }: Records, interval: number, offset: number): Daily['days'] {
  const days = new Map<number, { mm: number; count: number }>()
  rain.forEach((mm, i) => {
    if (Number.isNaN(mm)) return
    const day = Math.floor(((at[i] ?? 0) + offset) / SECONDS_PER_DAY)
    const sum = days.get(day) ?? { mm: 0, count: 0 }
    days.set(day, { mm: sum.mm + mm, count: sum.count + 1 })
  })
  const expected = Math.max(1, SECONDS_PER_DAY / interval)
  return new Map(
    [...days].flatMap(([day, { mm, count }]) => (count >= ENOUGH.records * expected ? [[day, mm] as const] : [])),
  )
}

/** Whether a gauge stayed dry up to its last day while those around it had much rain. @param days those of the gauge to look at */
export function blocked(gauge: Daily, days: Daily['days'], all: readonly Daily[]): Blocked | null {
  const { place } = gauge
  const dry = lastDryDays(days)
  const [to = 0, from = 0] = [dry[0], dry.at(-1)]
  if (place === null || dry.length < MIN_DAYS) return null
  const neighbours = all
    .flatMap(other => {
      if (other === gauge || other.place === null || Math.abs(other.place.lat - place.lat) > MAX_DEGREES) return []
      const km = distanceMetres(place, other.place) / 1_000
      const amounts = km > MAX_KM ? [] : dry.flatMap(day => other.days.get(day) ?? [])
      if (amounts.length === 0 || amounts.length < ENOUGH.days * dry.length) return []
      return [{ station: other.station, km, mm: amounts.reduce((sum, mm) => sum + mm, 0) }]
    })
    .sort((a, b) => a.km - b.km)
    .slice(0, MAX_NEIGHBOURS)
  const neighboursMm = median(neighbours.map(({ mm }) => mm))
  if (neighbours.length < MIN_NEIGHBOURS || neighboursMm < MIN_MM) return null
  return { days: dry.length, from, to, neighboursMm, neighbours }
}

/** The newest first. */
function lastDryDays(days: Daily['days']): number[] {
  const newestFirst = [...days].reverse()
  const wet = newestFirst.findIndex(([, mm]) => mm > 0)
  return newestFirst.slice(0, wet < 0 ? undefined : wet).map(([day]) => day)
}

/** The lower of the two in the middle, so that one wet neighbour of two accuses nobody. */
const median = (numbers: readonly number[]): number =>
  numbers.toSorted((a, b) => a - b)[Math.floor((numbers.length - 1) / 2)] ?? 0
