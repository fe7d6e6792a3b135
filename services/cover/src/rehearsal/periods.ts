/** The past periods on which a cover can be rehearsed, the latest first. */
import type { Dataset, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { Windows } from '../onchain/pools/basket.ts'

/** The period that is sold. A cover with `windows` pays on each of them, and any other on the whole period. */
export interface Sold extends Window {
  windows: Windows | null
}

/** Sources are late by a day, a week or a month. */
const DAYS_BACK = [0, 1, 3, 10, 40]

export const readingSeconds = ({ from, to, windows }: Sold): number => windows?.lengthSeconds ?? to - from

export const contains = (outer: Window, inner: Window): boolean => outer.from <= inner.from && inner.to <= outer.to

export const union = (a: Window | null, b: Window | null): Window | null =>
  a && b ? { from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) } : (a ?? b)

/** The sold dates in each year that lies within `held`. */
export function listSeasons(sold: Sold, held: Window): Window[] {
  if (sold.windows) return []
  const seasons: Window[] = []
  for (let years = yearOf(held.to) - yearOf(sold.to); ; years--) {
    const season = { from: addMonths(sold.from, 12 * years), to: addMonths(sold.to, 12 * years) }
    if (!(season.from >= held.from)) return seasons
    if (season.to <= held.to && season.from < season.to) seasons.push(season)
  }
}

/** Periods at the end of `held`, for a source that has no whole season. They are as long as the sold one, or as `held` allows. */
export function listRecent(sold: Sold, held: Window): Window[] {
  const length = readingSeconds(sold)
  const step = sold.windows?.stepSeconds ?? DAY
  const ends = DAYS_BACK.map(
    days => sold.from + length + Math.floor((held.to - days * DAY - sold.from - length) / step) * step,
  )
  if (sold.windows) return ends.map(to => ({ from: to - length, to })).filter(({ from }) => from >= held.from)
  const first = sold.from + Math.ceil((held.from - sold.from) / DAY) * DAY
  const byDay = ends.map(to => ({ from: Math.max(first, to - length), to }))
  return [...wholeMonths(sold, held), ...byDay].filter(({ from, to }) => from < to)
}

/** Monthly data give an index only for whole months. */
function wholeMonths({ from, to }: Window, held: Window): Window[] {
  if (startOfMonth(from) !== from || startOfMonth(to) !== to) return []
  const end = startOfMonth(held.to)
  const first = addMonths(startOfMonth(held.from - 1), 1)
  return [{ from: Math.max(first, addMonths(end, -Math.round((to - from) / (30.44 * DAY)))), to: end }]
}

/** From the first value of a dataset to the end of its last one. Null if it has none. */
export function valueSpan({ observations }: Dataset): Window | null {
  let [first, last] = ['', '']
  for (const { time, value } of observations) {
    if (value === null) continue
    if (first === '' || time < first) first = time
    if (time > last) last = time
  }
  return finite({ from: seconds(first), to: endOf(last) })
}

/** The time that a dataset covers by its own word, or else by its values. A list of events covers more than its events. */
export function coveredSpan(dataset: Dataset): Window | null {
  const { from, to } = dataset.coverage
  const values = valueSpan(dataset)
  return finite({
    from: from === null ? (values?.from ?? Number.NaN) : seconds(from),
    to: to === null ? (values?.to ?? Number.NaN) : seconds(to),
  })
}

const finite = (span: Window): Window | null => (Number.isFinite(span.from + span.to) ? span : null)
const seconds = (time: string): number => Math.floor(Date.parse(time) / 1000)
const yearOf = (at: number): number => new Date(at * 1000).getUTCFullYear()

/** A time is a year, a month, a day or an instant. */
function endOf(time: string): number {
  const start = seconds(time)
  if (time.length === 'YYYY'.length) return addMonths(start, 12)
  if (time.length === 'YYYY-MM'.length) return addMonths(start, 1)
  return time.length === 'YYYY-MM-DD'.length ? start + DAY : start
}

function addMonths(at: number, months: number): number {
  const date = new Date(at * 1000)
  return date.setUTCMonth(date.getUTCMonth() + months) / 1000
}

const startOfMonth = (at: number): number => new Date(Math.floor(at / DAY) * DAY * 1000).setUTCDate(1) / 1000
