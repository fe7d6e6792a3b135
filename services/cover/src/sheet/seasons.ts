/** Decides each past season of a phase with the operators' model. */

import { inputError } from '@nexus/kit/errors'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { listPeriods } from '../../../../oracles/models/expression/calendars.ts'
import type { Data, Readings } from '../../../../oracles/models/expression/data.ts'
import { longTermMeans } from '../../../../oracles/models/expression/design.ts'
import type { Needs } from '../../../../oracles/models/expression/needs.ts'
import type { Rule } from '../../../../oracles/models/expression/rule.ts'
import { traceSeason } from '../../../../oracles/models/expression/trace.ts'
import { findNeeds } from '../../../../oracles/models/expression/v2/needs.ts'
import type { Rule as NewestRule } from '../../../../oracles/models/expression/v2/rule.ts'
import { decide } from '../../../../oracles/models/expression/v3/decide.ts'
import { formatDay } from '../../../../oracles/shared/calendar.ts'
import { type Season, type SeasonDays, seasonsWithin, seasonText, yearsAfter } from '../backtest/season.ts'
import type { SeasonIndex } from '../backtest/season-total.ts'
import { findMaxFillable } from './calendar.ts'
import { sealed, toWindow } from './rule.ts'
import type { Sheet } from './schema.ts'
import { findTrigger } from './trigger-fill.ts'

const STEPS = [undefined, 'certain', 'fallback', 'filled', 'lowest'] as const

/** From the source's first row to the end of its data, or of its fallback's. Of several tables, only the time that all have counts. */
export function findSpan({ source, gauges, fallback, hasTables }: Data & { hasTables?: boolean }): Window {
  if (hasTables) {
    const spans = [source, ...gauges]
      .flatMap(one => [...one])
      .map(entry => findSpan({ source: new Map([entry]), gauges: [], fallback: new Map() }))
    return { from: Math.max(...spans.map(({ from }) => from)), to: Math.min(...spans.map(({ to }) => to)) }
  }
  const own: Readings[] = [source, ...gauges].flatMap(one => [...one.values()])
  return {
    from: Math.min(...own.map(({ from, times }) => Math.min(from, times[0] ?? Infinity))),
    to: Math.max(...[...own, ...fallback.values()].map(({ to }) => to)),
  }
}

/** Every year from the first that the data touch to the last. @throws NexusError `no-season` */
export function listYears(file: string, phases: readonly { season: Season; data: Data }[]): number[] {
  const years = phases.flatMap(({ season, data }) => {
    const { from, to } = findSpan(data)
    const later = yearsAfter(phases[0]?.season ?? season, season)
    return from < to
      ? seasonsWithin(season, Math.floor(from / DAY), Math.ceil(to / DAY)).map(({ year }) => year - later)
      : []
  })
  if (years.length === 0) {
    const seasons = phases.map(({ season }) => seasonText(season)).join(' or ')
    throw inputError('no-season', `${file} has no value in the season ${seasons}`, { file })
  }
  const first = Math.min(...years)
  return Array.from({ length: Math.max(...years) - first + 1 }, (_, n) => first + n)
}

/** Whether a table of events ends within the season. Such a table often ends with its last event, and a later one takes no payout back. */
export function endsWithEvents(rule: Rule, span: Window, { season, all }: Needs): boolean {
  const isOfEvents = [...rule.variables.values()].every(({ calendar }) => calendar === 'event')
  return isOfEvents && all.from >= span.from && season.from < span.to && span.to < season.to
}

/** @param countsUnfinished whether the season in which a table of events ends counts with its certain payout */
export function decideSeasons(
  rule: Rule,
  data: Data,
  seasons: readonly SeasonDays[],
  countsUnfinished: boolean,
): (SeasonDays & SeasonIndex)[] {
  const span = findSpan(data)
  return seasons.map(season => {
    const window = toWindow(season)
    const { step, unclamped: x, unknown: missingDays } = sealed(() => decide(rule, data, window))
    const gap = STEPS[step]
    if (gap === undefined) return { ...season, x, missingDays, reason: '' }
    const needs = findNeeds(rule, window)
    if (countsUnfinished && x !== null && endsWithEvents(rule, span, needs))
      return { ...season, x, missingDays: 0, reason: '', isUnfinished: true }
    // Days beyond the history are no gaps of the source. Counting such a season only when it is certain would bias the price.
    const without = (reason: string) => ({ ...season, x: null, missingDays, reason })
    if (needs.season.to > span.to) return without('the data end before the season does')
    if (needs.all.from < span.from) return without('the index needs values from before the data begin')
    if (x !== null) return { ...season, x, missingDays, reason: '', gap }
    const cause =
      missingDays > 0 ? `${missingDays} ${missingDays === 1 ? 'value' : 'values'} missing` : 'no payout is certain'
    return { ...without(`${cause}, so the premium returns`), gap: 'refund' as const }
  })
}

/** Adds the last day that counted, as back-tests of the model `series` do. */
export function withDate<One extends SeasonDays & SeasonIndex>(rule: NewestRule, data: Data, season: One): One {
  if (season.x === null) return { ...season, date: null }
  const window = toWindow(season)
  const last = sealed(() => traceSeason(rule, data, window)).main.counted.at(-1) ?? window
  return { ...season, date: formatDay(Math.ceil(last.to / DAY) - 1) }
}

/** By default, one value in so many can be filled. */
const VALUES_PER_FILL = 20
/** A mean of fewer seasons is no long-term mean. */
export const MIN_SEASONS = 5

type FillRule = Pick<Sheet['gaps'], 'maxFilled' | 'minFilled' | 'filledPercent'>

/** Counts the values of a season that the terms fill. A stated `maxFilled` replaces the default, and the other fields raise it. */
export function countFillable(
  { variables, fillable }: Rule,
  window: Window,
  { maxFilled, minFilled = 0, filledPercent = 0 }: FillRule = {},
): number {
  const counts = [...variables.values()]
    .filter(({ name }) => fillable.has(name))
    .map(({ calendar, holidays }) => listPeriods(calendar, window, holidays).length)
  const count = Math.min(...counts)
  const share = filledPercent && Math.floor((count * filledPercent) / 100)
  return Math.min(maxFilled ?? Math.max(minFilled, share, Math.round(count / VALUES_PER_FILL)), findMaxFillable(count))
}

/** The parameters that count a few gaps as the trigger. They need no past. @throws NexusError `bad-design` */
export function triggerFillParams(rule: NewestRule, seasons: readonly SeasonDays[], gaps: FillRule) {
  const [trigger, last, [name]] = [findTrigger(rule), seasons.at(-1), rule.fillable]
  if (trigger === null)
    throw inputError(
      'bad-design',
      'gaps: "fill": "trigger" needs an index such as mean(wind) that pays on one side only. Write "fill": "mean"',
    )
  const maxFilled = last && name ? countFillable(rule, toWindow(last), gaps) : 0
  return maxFilled > 0 ? { [`${name}.fill`]: trigger, maxFilled: `${maxFilled}` } : {}
}

/** The parameters that fill a few gaps with long-term means. None for spells and extremes. */
export function fillParams(rule: Rule, data: Data, seasons: readonly SeasonDays[], gaps: FillRule) {
  const windows = seasons.map(toWindow)
  const last = windows.at(-1)
  const fillable = [...rule.variables.values()].filter(({ name }) => rule.fillable.has(name))
  if (last === undefined || fillable.length === 0 || (gaps.maxFilled === undefined && windows.length < MIN_SEASONS))
    return {}
  const maxFilled = countFillable(rule, last, gaps)
  if (maxFilled <= 0) return {}
  const means = fillable.flatMap(({ name }): [string, string][] => {
    const fill = longTermMeans(rule, data, name, windows)
    return fill === null ? [] : [[`${name}.fill`, fill]]
  })
  return Object.fromEntries(means.length === 0 ? [] : [...means, ['maxFilled', `${maxFilled}`] as const])
}
