/** Compares thresholds of a river forecast with the floods that came, at each lead time. Days are counted from 1970. */
import type { Observation } from '@nexus/kit/observation'
import { parseDay } from '../../../../oracles/shared/calendar.ts'

export const LEAD_DAYS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
/** Shares of the members that must pass a threshold. */
export const PERCENTS = [30, 50, 70]
/** A forecast that has the flood a day early or late has still seen it. */
const MARGIN_DAYS = 1

/** First and last day. */
export interface Span {
  first: number
  last: number
}

export interface KnownFloods {
  floods: readonly Span[]
  /** Outside these days, nobody knows whether there was a flood. */
  known: Span
}

/** Each member's highest flow, by day. */
export type Peaks = ReadonlyMap<number, readonly number[]>

export interface Threshold {
  /** In m3/s. */
  flow: string
  /** Its return period; null for a flow of the user's own. */
  years: number | null
}

export interface Skill extends Threshold {
  percent: number
  leadDays: number
  hits: number
  misses: number
  falseAlarms: number
}

/** A day on which a member has no value is left out: it is unknown, not quiet. */
export function dailyPeaks(observations: readonly Observation[]): Peaks {
  const members = new Set(observations.map(({ attributes }) => attributes['place']))
  const byDay = Map.groupBy(
    observations.filter(({ value }) => value !== null),
    ({ time }) => time.slice(0, 10),
  )
  return new Map(
    [...byDay].flatMap(([day, values]) => {
      const byMember = [...Map.groupBy(values, ({ attributes }) => attributes['place']).values()]
      const peaks = byMember.map(own => Math.max(...own.map(({ value }) => Number(value))))
      return peaks.length === members.size ? [[parseDay(day) ?? 0, peaks] as const] : []
    }),
  )
}

/** Days in a row, as spans. */
export const spansOf = (days: readonly number[]): Span[] => joinSpans(days.map(day => ({ first: day, last: day })))

/** Spans that overlap or follow each other become one. */
export function joinSpans(spans: readonly Span[]): Span[] {
  const joined: Span[] = []
  for (const span of spans.toSorted((a, b) => a.first - b.first)) {
    const before = joined.at(-1)
    if (before && span.first <= before.last + 1) before.last = Math.max(before.last, span.last)
    else joined.push({ ...span })
  }
  return joined
}

/** Whether a flood is a hit or a miss at any threshold and lead time. */
export function isJudged(
  forecasts: ReadonlyMap<number, Peaks>,
  thresholds: readonly Threshold[],
  flood: Span,
): boolean {
  const reach = Math.max(...LEAD_DAYS) + MARGIN_DAYS
  const near = new Map([...forecasts].filter(([issue]) => issue <= flood.first && issue >= flood.first - reach))
  return compareThresholds(near, thresholds, { floods: [flood], known: flood }).some(one => one.hits + one.misses > 0)
}

/**
 * A hit is a flood whose first day was forecast at that lead time, and a miss one whose day had a forecast that did not see it. A false
 * alarm is a run of days that were forecast to flood, with no flood near them.
 * @param forecasts by the day of their issue
 */
export function compareThresholds(
  forecasts: ReadonlyMap<number, Peaks>,
  thresholds: readonly Threshold[],
  { floods, known }: KnownFloods,
): Skill[] {
  const touches = (a: Span, b: Span) => a.first - MARGIN_DAYS <= b.last && b.first <= a.last + MARGIN_DAYS
  return thresholds.flatMap(threshold =>
    PERCENTS.flatMap(percent =>
      LEAD_DAYS.map((leadDays): Skill => {
        const said = new Map<number, boolean>()
        for (const [issue, byDay] of forecasts) {
          const peaks = byDay.get(issue + leadDays)
          const above = peaks?.filter(peak => peak > Number(threshold.flow)).length ?? 0
          if (peaks) said.set(issue + leadDays, above * 100 >= percent * peaks.length)
        }
        const alarms = spansOf([...said].flatMap(([day, floodsThen]) => (floodsThen ? [day] : [])))
        const isSeen = ({ first }: Span) => alarms.some(alarm => touches(alarm, { first, last: first }))
        const isKnown = ({ first, last }: Span) => first >= known.first && last + MARGIN_DAYS <= known.last
        return {
          ...threshold,
          percent,
          leadDays,
          hits: floods.filter(isSeen).length,
          misses: floods.filter(flood => !isSeen(flood) && said.has(flood.first)).length,
          falseAlarms: alarms.filter(alarm => isKnown(alarm) && !floods.some(flood => touches(alarm, flood))).length,
        }
      }),
    ),
  )
}
