import { basename, dirname, resolve } from 'node:path'
import type { CatalogueModel } from '@nexus/evidence/packs/catalogue'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { plainName } from '../../../../oracles/shared/intake/dialect.ts'
import { tableText } from '../../../../oracles/shared/intake/table-text.ts'
import { isZip } from '../../../../oracles/shared/intake/zip.ts'
import { sheetOf } from '../../../../oracles/shared/table/workbook.ts'
import type { Design, DesignPlace } from '../design/design.ts'
import { backtest } from './backtest.ts'
import { changed, detrended, parseChange } from './detrend.ts'
import type { Place } from './documents/places.ts'
import { stuckIn } from './doubts.ts'
import { withFallback } from './fallback.ts'
import { fittedLoss } from './fitted.ts'
import { withLostDays } from './history/missing-days.ts'
import { countsMissingDays, type HistoryData, indexPhases, RAIN_MODEL, readHistory } from './history/seasons.ts'
import { type StationTable, splitStations, stationSplitter, stationsAre, tableBytes } from './history/stations.ts'
import { textsOf } from './node/history-files.ts'
import { premiumOf } from './premium.ts'
import type { Report } from './report.ts'
import { historyIn, type Study } from './study.ts'

export { historyIn, type Study }

export async function reportOf(study: Study): Promise<Report> {
  const { catalogue, file, historyHash, losses } = study
  const { index, limit, loadings } = study.design
  const history = await readHistory({
    ...study,
    ...study.design,
    file,
    model: index.model,
    isOneOfMany: study.station !== undefined,
  })
  if (study.design.maxMissingDays > 0 && history.model && !countsMissingDays(history.model))
    throw inputError(
      'no-effect',
      `${history.model.id} has no missing days: leave out --max-missing-days, or maxMissingDays in the design`,
    )
  const design = withLostDays(study.design, history)
  const { phases, fallback: other } = design
  // a fallback without a history fills in days that nobody knows here: on average, they are as the others
  const isFilled = other !== null && other.history === null && index.model === null
  const asIndexed = isFilled ? phases.map(phase => ({ ...phase, params: { lostDayMm: 'mean' } })) : phases
  const indexed = await indexPhases(history, asIndexed, design.maxMissingDays)
  const measured = { ...design, losses, phases: phases.map((phase, n) => ({ ...phase, seasons: indexed[n] ?? [] })) }
  const { cover, fallback } = (await withFallback({ ...study, design }, history, measured)) ?? {
    cover: measured,
    fallback: null,
  }
  const asItWas = backtest(cover)
  const { detrend: isDetrended = false, climateChange } = design.written
  const change = climateChange === undefined ? 0n : parseChange(`${climateChange}`)
  const isAdjusted = isDetrended || change !== 0n
  const inClimate = cover.phases.map(phase => changed(isDetrended ? detrended(phase) : phase, change))
  const counted = isAdjusted ? { ...cover, phases: inClimate } : cover
  const found = isAdjusted ? backtest(counted) : asItWas
  return {
    ...found,
    design,
    source: basename(file),
    understood: history.understood,
    historyHash,
    stuck: stuckIn(history.dataset),
    unadjusted: isAdjusted ? asItWas.expectedLoss.assets : null,
    unused: [
      ...(history.isMissingUnused ? [`missing=${history.options['missing']} has no effect: no value is that`] : []),
      ...(isDetrended && found.trends.every(trend => trend === null)
        ? ['--detrend has no effect: a trend needs 10 years']
        : []),
    ],
    unitOfData: history.dataset.observations[0]?.unit ?? '',
    isWeak: history.dataset.observations.some(({ attributes }) => attributes['weak'] === true),
    code: codeOf(history, history.model ?? catalogue.model(RAIN_MODEL)),
    station: study.station ?? null,
    fallback,
    premium: found.counted === 0 ? null : premiumOf(found.expectedLoss.assets, limit.assets, loadings),
    fittedLoss: index.unit === 'mm' ? fittedLoss(counted) : null,
  }
}

/** The part of a history that a report keeps: without its measurements, which 1,000 places could not keep. */
const codeOf = ({ source, options, params }: HistoryData, model: CatalogueModel): Report['code'] => ({
  source: { adapter: source.adapter, version: source.version, codeHash: source.codeHash },
  model: { id: model.id, version: model.version, codeHash: model.codeHash, paramSchema: model.paramSchema },
  options,
  params,
})

/** Null if there are many: places in the design, or stations in the file of which none was chosen. */
export async function singleReport(study: Study): Promise<Report | null> {
  const { design, file } = study
  if (design.places.length > 0) return null
  if (study.parts !== undefined) {
    const name = settingIn(design, 'station')
    if (name === null) return null
    const bytes = tableBytes(stationNamed(await stationTables(study), name, file))
    return requireEffect(await reportOf({ ...study, bytes }))
  }
  const report = await reportOf(study).catch(async error => {
    if (await isOfMany(error, study)) return null
    throw error
  })
  return report && requireEffect(report)
}

/** An option of the command line that changes nothing at any place was meant to do something. A design is also for the years to come. */
function requireEffect(report: Report, ...others: readonly Report[]): Report {
  const unused = report.unused.find(text => others.every(other => other.unused.includes(text)))
  if (report.design.file !== null || unused === undefined) return report
  throw inputError('no-effect', `${unused}. Leave it out`)
}

/** Whether a history was refused because it has several stations. */
export async function isOfMany(error: unknown, history: HistoryOfStations): Promise<boolean> {
  if (!(error instanceof NexusError)) return false
  if (error.code === 'several-stations') return true
  // some parsers know no stations, or none that have a column of their own
  if (error.code === 'duplicate-time') return (await stationTables(history)).size > 1
  return error.code === 'no-column' && stationsAre(tableText(history.bytes), columnsIn(history.design)) === 'across'
}

/** A place of a design, or a station of a file. */
export interface PlaceToReport {
  place: DesignPlace
  /** Null if the place has a file of its own. */
  table: StationTable | null
}

/** Is told which place comes next. */
export type OnPlace = (name: string, n: number, all: number) => void

/**
 * Each place of a design, or each station of a file. What is wrong with the data of one is said in its place, and does not stop the
 * others.
 */
export async function placesOf(study: Study, onPlace: OnPlace): Promise<Place[]> {
  const { design, file } = study
  const stations = design.station === null ? null : await stationTables(study)
  if (study.parts !== undefined && stations?.size === 0)
    throw inputError(
      'input-too-large',
      `${file} is too large for the measurements of one place, and no column tells places apart`,
    )
  const named =
    design.places.length > 0
      ? design.places
      : [...(stations?.values() ?? [])].map(({ name }) => ({ ...design, name, station: name }))
  const all = named.map(
    ({ name, station, phases, limit }): PlaceToReport => ({
      place: { name, station, phases, limit },
      table: stations?.get(plainName(station)) ?? null,
    }),
  )
  const places =
    all.length < MANY
      ? await oneByOne(study, all, onPlace)
      : await (await import('./node/threads.ts')).placesInThreads(study, all, onPlace)
  const [first, ...others] = places.flatMap(({ report }) => report ?? [])
  if (first) requireEffect(first, ...others)
  return places
}

async function oneByOne(study: Study, all: readonly PlaceToReport[], onPlace: OnPlace): Promise<Place[]> {
  const places: Place[] = []
  for (const [n, one] of all.entries()) {
    onPlace(one.place.name, n, all.length)
    places.push(await placeOf(study, one))
  }
  return places
}

/** So many places are worth the start of threads. */
const MANY = 24

export async function placeOf(study: Omit<Study, 'bytes'>, { place, table }: PlaceToReport): Promise<Place> {
  const { design, file } = study
  const { name, station, phases, limit } = place
  try {
    if (design.station !== null && table === null) throw noStation(file, station)
    const own = table
      ? { bytes: tableBytes(table), station: table.name }
      : await historyIn(resolve(dirname(design.file ?? file), station))
    const settings = table && design.index.model === SERIES ? withPlace(design.settings, table) : design.settings
    const report = await reportOf({ ...study, ...own, design: { ...design, name, phases, limit, settings } })
    return { name, report, problem: '' }
  } catch (error) {
    if (!(error instanceof NexusError) || error.exitCode !== ExitCode.input) throw error
    // lines are counted in the station's own table, not in the file
    return { name, report: null, problem: error.message.replace(/^line \d+: /, '') }
  }
}

/** Its source knows no stations: it is told which rows count, so that operators read the same. */
const SERIES = 'series'

function withPlace(settings: readonly string[], { name, column }: StationTable): readonly string[] {
  if (column === null) return settings
  const others = settings.filter(text => !text.startsWith('where='))
  const where = settings.find(text => text.startsWith('where='))
  return [...others, `${where === undefined ? 'where=' : `${where}; `}${column}=${name}`]
}

const noStation = (file: string, name: string) => inputError('no-station', `${file} has no station "${name}"`)

function stationNamed(stations: ReadonlyMap<string, StationTable>, name: string, file: string): StationTable {
  const found = stations.get(plainName(name))
  if (found === undefined) throw noStation(file, name)
  return found
}

/** Of the cover, or of each place that has a result. */
export async function reportsOf(study: Study): Promise<Report[]> {
  const report = await singleReport(study)
  return report === null ? (await placesOf(study, () => {})).flatMap(place => place.report ?? []) : [report]
}

const settingIn = ({ settings }: Pick<Design, 'settings'>, name: string): string | null =>
  settings.find(text => text.startsWith(`${name}=`))?.slice(name.length + 1) ?? null

type HistoryOfStations = Pick<Study, 'bytes' | 'parts'> & {
  design: Pick<Design, 'settings'> & { index: Pick<Design['index'], 'model'> }
}

const columnsIn = (design: Pick<Design, 'settings'>) => ({
  date: settingIn(design, 'date'),
  value: settingIn(design, 'value'),
})

/** The name of a column of measurements, for the models that read no rain. */
const VALUES: Readonly<Record<string, string>> = { 'hot-days': 'tmax', 'river-level': 'level' }

/** The table of each station in a history with several, by its plain name. */
export const stationTables = async (history: HistoryOfStations): Promise<ReadonlyMap<string, StationTable>> =>
  history.parts === undefined ? takenApart(history) : (await import('./node/threads.ts')).takenApartInThread(history)

export async function takenApart({
  design,
  ...history
}: HistoryOfStations): Promise<ReadonlyMap<string, StationTable>> {
  const named = columnsIn(design)
  const sheet = settingIn(design, 'sheet')
  const splitter = stationSplitter(named, VALUES[design.index.model ?? ''])
  if (isZip(history.bytes)) splitter.add(sheetOf(history.bytes, sheet, text => stationsAre(text, named) !== null).text)
  else for await (const text of textsOf(history)) splitter.add(text)
  return splitter.end()
}

/** The same for a file that is read at once. */
export function stationsIn({ design, bytes }: Pick<Study, 'bytes'> & { design: Pick<Design, 'settings'> }) {
  const stations = splitStations(bytes, columnsIn(design))
  return new Map([...stations].map(([name, table]) => [plainName(name), { name, bytes: table }]))
}
