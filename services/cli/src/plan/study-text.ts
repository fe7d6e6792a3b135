import type { RiverStudy } from '@nexus/cover/plan/river-study'
import { LEAD_DAYS, type Threshold } from '@nexus/cover/plan/thresholds'

/** The nearest reach is often a brook beside the river. In m3/s, once in two years. */
const SMALL_FLOW = 10
const FEW_FLOODS = 5
/** The share of members at which the plan pays people. */
export const PLAN_PERCENT = 50

export const thresholdText = ({ flow, years }: Threshold): string =>
  `${flow} m3/s${years === null ? '' : ` (${years} years)`}`

/** The river, and what the comparison can say. */
export function studyNotes(study: RiverStudy): string[] {
  const { river, flow, thresholds, simulatedSeasons, forecasts, leftOut, floodsFrom, skill } = study
  const listed = (what: string, days: readonly string[]) => (days.length === 0 ? [] : [`${what}: ${days.join(', ')}`])
  const lowest = thresholds.find(({ years }) => years !== null)
  const chosen = thresholds.find(one => Number(one.flow) === Number(flow))
  const judged = Math.max(0, ...skill.map(({ hits, misses }) => hits + misses))
  const span = forecasts.length === 0 ? '' : `, ${forecasts[0]} to ${forecasts.at(-1)}`
  return [
    `River reach ${river}. Check on the map of GEOGLOWS that it is the river that floods`,
    ...(lowest && Number(lowest.flow) < SMALL_FLOW
      ? [
          `Warning: this is a small stream, which floods at ${thresholdText(lowest)}. Choose a point on the river, or give --river`,
        ]
      : []),
    `The plan's threshold is ${thresholdText(chosen ?? { flow, years: null })}. The simulated flow passed it in ${chosen?.seasons} of ${simulatedSeasons} seasons`,
    `Past forecasts: ${forecasts.length}${span}. Floods that they could have seen: ${judged}, ${floodsFrom === 'list' ? 'from your list' : 'from the simulation of the same model, which flatters it. Give reported ones with --floods'}`,
    ...leftOut.map(({ day, reason }) => `Left out: the forecast of ${day}: ${reason}`),
    ...listed('Floods left out, since no forecast reaches them', study.unjudgedFloods),
    ...listed('Floods without an end date, which count as one day', study.floodsWithoutEnd),
    ...(judged < FEW_FLOODS
      ? [
          'Warning: these are too few floods to choose a threshold by. The service keeps 30 days of forecasts: add older ones with --forecasts',
        ]
      : []),
  ]
}

/** A row for each threshold: its name, the seasons above it, and `hits/misses/false alarms` at each lead time. */
export const skillRows = ({ thresholds, skill }: RiverStudy, percent: number): string[][] =>
  thresholds.map(threshold => [
    thresholdText(threshold),
    `${threshold.seasons}`,
    ...skill
      .filter(one => one.flow === threshold.flow && one.years === threshold.years && one.percent === percent)
      .map(({ hits, misses, falseAlarms }) => `${hits}/${misses}/${falseAlarms}`),
  ])

export const SKILL_HEAD = ['threshold', 'seasons above', ...LEAD_DAYS.map(days => `${days} d`)]

export function studyText(study: RiverStudy): string[] {
  const table = [SKILL_HEAD, ...skillRows(study, PLAN_PERCENT)]
  const widths = SKILL_HEAD.map((_, n) => Math.max(...table.map(row => row[n]?.length ?? 0)))
  return [
    ...studyNotes(study),
    '',
    `Hits/misses/false alarms by lead time, if ${PLAN_PERCENT} % of the members must pass the threshold:`,
    ...table.map(row => `  ${row.map((cell, n) => cell.padEnd(widths[n] ?? 0)).join('  ')}`.trimEnd()),
  ]
}
