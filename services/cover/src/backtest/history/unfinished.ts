/** Counts the last season of a table of storms or earthquakes, if its events so far already pay. */
import { type Formula, payoutAt } from '@nexus/kit/formula'
import { PRESSURE_MODEL, QUAKE_MODEL } from '../../design/regions.ts'
import type { SeasonDays } from '../season.ts'
import type { SeasonIndex } from '../season-total.ts'
import { indexByModel } from './by-model.ts'
import { observationDay } from './day-of.ts'
import type { HistoryData } from './seasons.ts'

type Season = SeasonDays & SeasonIndex

/** Whether a further event can only raise the payout. It can lower the pressure, or raise the magnitude. */
function growsWithEvents(model: string, { knots }: Formula): boolean {
  const shares = knots.flatMap(({ below, at, above }) => [below, at, above])
  if (model === PRESSURE_MODEL) shares.reverse()
  return [PRESSURE_MODEL, QUAKE_MODEL].includes(model) && shares.every((share, n) => share >= (shares[n - 1] ?? 0n))
}

/** The seasons of a phase. One in which the data end gets the index of its days so far, if that pays. */
export async function withUnfinishedSeason(
  { dataset, model, params }: HistoryData,
  formula: Formula,
  seasons: readonly Season[],
): Promise<readonly Season[]> {
  const { to } = dataset.coverage
  if (model === null || to === null || !growsWithEvents(model.id, formula)) return seasons
  const end = observationDay(to)
  const last = seasons.find(season => season.x === null && season.first < end && end < season.end)
  if (last === undefined) return seasons
  const soFar = { ...last, end }
  const found = (await indexByModel(dataset, [soFar], model, params))(soFar)
  if (found.x === null || payoutAt(formula, found.x).payoutWad === 0n) return seasons
  return seasons.map(season => (season === last ? { ...last, ...found, isUnfinished: true } : season))
}
