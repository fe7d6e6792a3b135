/** Decides each past season of a phase with the operators' model. */
import { inputError } from '@nexus/kit/errors'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { listPeriods } from '../../../../oracles/models/expression/calendars.ts'
import type { Data, Readings } from '../../../../oracles/models/expression/data.ts'
import { longTermMeans } from '../../../../oracles/models/expression/design.ts'
import type { Rule } from '../../../../oracles/models/expression/rule.ts'
import { decide } from '../../../../oracles/models/expression/v2/decide.ts'
import { findNeeds } from '../../../../oracles/models/expression/v2/needs.ts'
import { type Season, type SeasonDays, seasonsWithin, seasonText, yearsAfter } from '../backtest/season.ts'
import type { SeasonIndex } from '../backtest/season-total.ts'
import { sealed, toWindow } from './rule.ts'

const STEPS = [undefined, 'certain', 'fallback', 'filled', 'lowest'] as const

/** From the source's first row to the end of its data, or of its fallback's. */
export function findSpan({ source, gauges, fallback }: Data): Window {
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

export function decideSeasons(rule: Rule, data: Data, seasons: readonly SeasonDays[]): (SeasonDays & SeasonIndex)[] {
  const span = findSpan(data)
  return seasons.map(season => {
    const window = toWindow(season)
    const { step, unclamped: x, unknown: missingDays } = sealed(() => decide(rule, data, window))
    const gap = STEPS[step]
    if (gap === undefined) return { ...season, x, missingDays, reason: '' }
    // Days beyond the history are no gaps of the source. Counting such a season only when it is certain would bias the price.
    const needs = findNeeds(rule, window)
    const without = (reason: string) => ({ ...season, x: null, missingDays, reason })
    if (needs.season.to > span.to) return without('the data end before the season does')
    if (needs.all.from < span.from) return without('the index needs values from before the data begin')
    if (x !== null) return { ...season, x, missingDays, reason: '', gap }
    const cause =
      missingDays > 0 ? `${missingDays} ${missingDays === 1 ? 'value' : 'values'} missing` : 'no payout is certain'
    return { ...without(`${cause}, so the premium returns`), gap: 'refund' as const }
  })
}

/** By default, one value in so many can be filled. */
const VALUES_PER_FILL = 20
/** A mean of fewer seasons is no long-term mean. */
const MIN_SEASONS = 5

/** The parameters that fill a few gaps with long-term means. None for spells and extremes. */
export function fillParams(rule: Rule, data: Data, seasons: readonly SeasonDays[], stated: number | undefined) {
  const windows = seasons.map(toWindow)
  const last = windows.at(-1)
  const fillable = [...rule.variables.values()].filter(({ name }) => rule.fillable.has(name))
  if (last === undefined || fillable.length === 0 || (stated === undefined && windows.length < MIN_SEASONS)) return {}
  const count = Math.min(...fillable.map(({ calendar, holidays }) => listPeriods(calendar, last, holidays).length))
  const maxFilled = Math.min(stated ?? Math.round(count / VALUES_PER_FILL), Math.ceil(count / 2) - 1, 366)
  if (maxFilled <= 0) return {}
  const means = fillable.flatMap(({ name }): [string, string][] => {
    const fill = longTermMeans(rule, data, name, windows)
    return fill === null ? [] : [[`${name}.fill`, fill]]
  })
  return Object.fromEntries(means.length === 0 ? [] : [...means, ['maxFilled', `${maxFilled}`] as const])
}
