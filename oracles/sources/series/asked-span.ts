import { findNeeds } from '../../models/expression/v2/needs.ts'
import { readAnyRule } from '../../models/expression/versions.ts'
import { daysFrom } from '../../models/series/v2/index.ts'
import { civilFromDays, daysFromCivil, SECONDS_PER_DAY } from '../../shared/calendar.ts'
import type { Params, Window } from '../../types.ts'
import type { SourceRequestInput } from '../request.ts'

type SpanInput = Omit<SourceRequestInput, 'baseUrl'>

/** Days after the window in which a later value is sought. It shows that the source has come through the window. */
const MARGIN = { usual: 14, monthly: 62 }

/**
 * The time that a source must be asked for, so that the index of a window can be computed: the years of `normal`, the days of `days`, and
 * enough after the window to see that its values are final. It never goes beyond the window into today, which services refuse.
 */
export function askedSpan({ params, options, window, nowSeconds }: SpanInput): Window {
  // for the models of rain and rivers, `days` is a count
  const stated = `${params['days']}`.includes('..') ? daysFrom(`${params['days']}`, window.to) : window
  const rule = params['expression'] === undefined ? null : readAnyRule(withoutHints(params))
  const days = rule ? findNeeds(rule, window).all : stated
  const years = yearsOf(`${params['normal'] ?? ''}`, days)
  const from = Math.min(window.from, days.from, yearsLater(days.from, years.first))
  const to = Math.max(window.to, days.to, yearsLater(days.to, years.last))
  const open = Number(options['finalAfterDays'] ?? 0)
  const isMonthly = params['by'] === 'month' || `${options['step']}`.endsWith('month')
  // a whole series by day shows by itself that it has reached the last day
  const mayMiss = rule !== null || params['maxMissing'] || params['maxMissingDays']
  const isByDay = (params['by'] ?? 'day') === 'day' && !params['each'] && !mayMiss && !options['stamp']
  const margin = nowSeconds === undefined || (isByDay && open === 0) ? 0 : isMonthly ? MARGIN.monthly : MARGIN.usual
  const today = Math.floor((nowSeconds ?? Infinity) / SECONDS_PER_DAY) * SECONDS_PER_DAY
  // a local day can begin after the window does
  const hasZone =
    Boolean(rule?.zoneSeconds) ||
    options['zone'] !== undefined ||
    /time-?zone=(?!utc|gmt(?:&|$))/i.test(`${options['address']}`)
  const before = hasZone && !isByDay ? SECONDS_PER_DAY : 0
  return { from: from - before, to: Math.max(to, Math.min(to + (open + margin) * SECONDS_PER_DAY, today)) }
}

/** Later versions of the adapter add `by` to widen the request. */
const withoutHints = ({ by: _, ...params }: Params): Params => params

/** The years of `normal`, counted from that of the window. The model refuses any other text. */
function yearsOf(normal: string, window: Window): { first: number; last: number } {
  const [, first, last = first] = /^(-?\d{1,4})(?:\.\.(-?\d{1,4}))?$/.exec(normal) ?? []
  const own = civilFromDays(Math.round(window.from / SECONDS_PER_DAY)).year
  const later = (year = '-0') => (year.startsWith('-') ? Number(year) : Number(year) - own)
  return { first: later(first), last: later(last) }
}

function yearsLater(seconds: number, years: number): number {
  const from = Math.round(seconds / SECONDS_PER_DAY)
  const { year, month, day } = civilFromDays(from)
  return seconds + (daysFromCivil(year + years, month, day) - from) * SECONDS_PER_DAY
}
