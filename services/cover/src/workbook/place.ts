/** Finds the one place of a back-test that a workbook shows, and reads its seasons again. */

import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { plainName } from '@nexus/kit/tables/dialect'
import { civilFromDays } from '../../../../oracles/shared/calendar.ts'
import { splitSeasons } from '../backtest/history/by-model.ts'
import { missingDaysParam } from '../backtest/history/seasons.ts'
import { findSetting, stationTables } from '../backtest/history/station-tables.ts'
import { tableBytes } from '../backtest/history/stations.ts'
import type { Measured } from '../backtest/measured.ts'
import type { Report } from '../backtest/report.ts'
import type { BacktestResult } from '../backtest/run.ts'
import type { Study } from '../backtest/study.ts'
import { capitalise } from '../sheet/feed-words.ts'
import { sealed, toWindow } from '../sheet/rule.ts'
import { readModelRun } from './from-model.ts'
import { readTrace } from './from-trace.ts'
import type { PhaseSeason } from './phase.ts'
import type { SeasonMeasurement } from './reading.ts'

const MAX_NAMES = 5

/** @throws NexusError `which-place` */
export function choosePlace<Place extends { name: string }>(places: readonly Place[], name: string | undefined): Place {
  const [only, second] = places
  const found = name === undefined ? !second && only : places.find(place => plainName(place.name) === plainName(name))
  if (found) return found
  const names = places.slice(0, MAX_NAMES).map(place => `"${place.name}"`)
  const problem =
    name === undefined ? `a workbook shows one place, and there are ${places.length}` : `no place is called "${name}"`
  throw refusal('which-place', `${problem}`, {}, [byInput('choose one with', 'place', `, such as ${names.join(', ')}`)])
}

/** @throws NexusError `which-place`, `no-result` */
export function chooseReport(result: BacktestResult, name: string | undefined): Report {
  if (result.kind === 'single') {
    const { design } = result.report
    choosePlace([{ name: design.place ?? findSetting(design, 'station') ?? design.name }], name)
    return result.report
  }
  const place = choosePlace(result.places, name)
  if (place.report) return place.report
  throw inputError('no-result', `${place.name} has no result, so it has no workbook: ${place.problem}`)
}

/** A report keeps no measurements. Its design has the place's own terms, and the versions that read them. */
export async function reopenStudy(study: Study, { design, station }: Report): Promise<Study> {
  const own = study.design.station === null && study.design.places.find(({ name }) => name === design.name)
  if (own) return { ...study, ...(await study.host.readHistory(own.station, design.file ?? study.file)), design }
  const name = station ?? (study.parts && findSetting(design, 'station'))
  const table = name ? (await stationTables(study)).get(plainName(name)) : undefined
  return {
    ...study,
    design,
    ...(table && { bytes: tableBytes(table) }),
    ...(table && station !== null && { station, stationColumn: table.column }),
  }
}

type PastSeason = Measured['cover']['phases'][number]['seasons'][number]

async function openModel({ catalogue }: Study, { cover, dataset: history, facts }: Measured, phase: number) {
  const { code, design } = facts
  const model = catalogue.model(code.model.id, code.model.version)
  const runner = await model.load()
  const params = model.normaliseParams({
    ...code.params,
    ...design.phases[phase]?.params,
    ...missingDaysParam(model, design.maxMissingDays),
  })
  // A later phase can begin in the year after that of its cover.
  const ownYear = ({ first }: PastSeason) => civilFromDays(first).year
  const seasons = (cover.phases[phase]?.seasons ?? []).map(season => ({ ...season, year: ownYear(season) }))
  const dataOf = splitSeasons(history, seasons, model, params)
  return (season: PastSeason): SeasonMeasurement => {
    const [dataset, window] = [dataOf(ownYear(season)), toWindow(season)]
    const result = sealed(() => runner.run(dataset, params, window))
    return { ...readModelRun({ model: model.id, params, dataset, window, result }), measured: season.x }
  }
}

/** @param phase from 0 */
export async function listSeasons(study: Study, measured: Measured, phase: number): Promise<PhaseSeason[]> {
  const { cover, trace } = measured
  const read = trace ? ({ year }: PastSeason) => readTrace(trace(phase, year)) : await openModel(study, measured, phase)
  return (cover.phases[phase]?.seasons ?? []).map(season => {
    const { year, x, reason } = season
    return { ...read(season), label: year, x, ...(x === null && { note: capitalise(reason) }) }
  })
}
