/** The released paths `@nexus/cli/cover/backtest/…`. A released study has no `host`: it reads from disk. */

import type { BacktestInput } from '@nexus/cover/backtest/backtest'
import { backtestHistory } from '@nexus/cover/backtest/backtest-history'
import * as fallback from '@nexus/cover/backtest/fallback'
import type { HistoryData } from '@nexus/cover/backtest/history/seasons'
import * as tables from '@nexus/cover/backtest/history/station-tables'
import { type StationTable, stationSplitter, tableBytes } from '@nexus/cover/backtest/history/stations'
import { readHistoryFile, streamHistory } from '@nexus/cover/backtest/node/history-files'
import { nodeHost } from '@nexus/cover/backtest/node/host'
import { loadStudy } from '@nexus/cover/backtest/node/load-study'
import * as run from '@nexus/cover/backtest/run'
import type { Study as HostedStudy, OnPlace, PlaceInput, StationsInput } from '@nexus/cover/backtest/study'
import type { Design } from '@nexus/cover/design/design'
import { plainName } from '@nexus/kit/tables/dialect'
import type { NamedColumns } from '../../../../../oracles/shared/intake/rain-columns.ts'
import { tableText } from '../../../../../oracles/shared/intake/table-text.ts'
import type { LossesOptions } from '../../../../cli/src/cover/backtest/options.ts'
import { readLossesFile } from '../../../../cli/src/cover/backtest/study.ts'

export {
  CERTIFICATE_START,
  CERTIFICATE_VERSION,
  type Certificate,
  createCertificate as certificateOf,
  differences,
} from '@nexus/cover/backtest/certificate'
export { type Bar, type BarChart, barChart, tickStep } from '@nexus/cover/backtest/documents/chart'
export {
  adjustedText,
  findings,
  fittedText,
  missingText,
  rulesText,
  yearsText,
} from '@nexus/cover/backtest/documents/findings'
export { EPT_START, exceedanceTable, PLT_START, periodLossTable } from '@nexus/cover/backtest/documents/ord'
export type { Output } from '@nexus/cover/backtest/documents/output'
export { backtestPage, PAGE_MARK, renderPage as pageOf } from '@nexus/cover/backtest/documents/page'
export { payoutCurve } from '@nexus/cover/backtest/documents/payout-curve'
export { payoutTable } from '@nexus/cover/backtest/documents/payout-table'
export {
  attachmentAndExhaustion as reaches,
  PLACES_START,
  placeNote as noteOfPlace,
  placesTable,
} from '@nexus/cover/backtest/documents/places'
export { portfolioPage as placesPage } from '@nexus/cover/backtest/documents/portfolio-page'
export { WORDING_MARK, wordingPage } from '@nexus/cover/backtest/documents/wording'
export { TABLE_START, yearNote as noteOf, yearsTable } from '@nexus/cover/backtest/documents/years-table'
export { doubtsText, findStuckSpans as stuckIn } from '@nexus/cover/backtest/doubts'
export { indexByModel as byModel } from '@nexus/cover/backtest/history/by-model'
export { observationDay as dayOf } from '@nexus/cover/backtest/history/day-of'
export { withMissingDayRain as withLostDays } from '@nexus/cover/backtest/history/missing-days'
export { readPlainDays } from '@nexus/cover/backtest/history/plain-days'
export {
  countsMissingDays,
  type HistoryData,
  type HistoryInput,
  type IndexedPhase,
  indexPhases,
  RAIN_MODEL,
  readHistory,
} from '@nexus/cover/backtest/history/seasons'
export { type StationTable, stationSplitter, stationsAre, tableBytes } from '@nexus/cover/backtest/history/stations'
export { certificateText, dossier } from '@nexus/cover/backtest/node/dossier'
export {
  readHistoryFiles as joinedHistory,
  splitLargeHistory as takenApartInThread,
  streamHistory as textsOf,
} from '@nexus/cover/backtest/node/history-files'
export { designSources as sourcesFor } from '@nexus/cover/backtest/node/load-study'
export {
  backtestInThreads as placesInThreads,
  type ThreadPlace as PlaceOfThread,
  type ThreadStudy as StudyOfThread,
} from '@nexus/cover/backtest/node/threads'
export {
  combinationText as togetherText,
  type FallbackResult,
  hasDailyIndex as isOfDays,
  indexText,
  methodText as methodOf,
  missingDayText as lostDayText,
  type Place,
  paysText,
  percent,
  premiumParts,
  type Report,
  shareAmountText as amountOf,
  shareText,
  spanText,
  yearName,
} from '@nexus/cover/backtest/report'
export type {
  History,
  OnPlace,
  PlaceInput as PlaceToReport,
  StationsInput as TableOfThread,
} from '@nexus/cover/backtest/study'
export { describeIndex as indexIn } from '@nexus/cover/design/describe-index'
export { csvText, quoted } from '@nexus/kit/csv'
export type { CoverOptions, LossesOptions } from '../../../../cli/src/cover/backtest/options.ts'
export {
  backtestDocument,
  backtestText,
  filesText,
  placesDocument,
  placesText,
  priceText,
} from '../../../../cli/src/cover/backtest/print.ts'
export { readStudy } from '../../../../cli/src/cover/backtest/study.ts'
export { type Target, writeOutputs } from '../../../../cli/src/cover/backtest/write.ts'

export type Study = Omit<HostedStudy, 'host'>

export type TakenApart =
  | { stations: ReadonlyMap<string, StationTable> }
  | { code: string; message: string; details: Record<string, unknown> }

export const historyIn = readHistoryFile

const onDisk = <T>(study: T) => ({ ...study, host: nodeHost })

export const reportOf = (study: Study) => backtestHistory(onDisk(study))
export const singleReport = (study: Study) => run.backtestSinglePlace(onDisk(study))
export const reportsOf = (study: Study) => run.backtestReports(onDisk(study))
export const placesOf = (study: Study, onPlace: OnPlace) => run.backtestPlaces(onDisk(study), onPlace)
export const placeOf = (study: Omit<Study, 'bytes'>, place: PlaceInput) => run.backtestPlace(onDisk(study), place)
export const isOfMany = (error: unknown, history: StationsInput) => tables.hasSeveralStations(error, onDisk(history))
export const stationTables = (history: StationsInput) => tables.stationTables(onDisk(history))
export const takenApart = (history: StationsInput) =>
  tables.splitHistory(history, history.parts && streamHistory(history))
export const withFallback = (study: Study, station: HistoryData, byStation: BacktestInput) =>
  fallback.withFallback(onDisk(study), station, byStation)

export async function studyOf(text: string, file: string, losses: LossesOptions = {}): Promise<Study> {
  const study = await loadStudy(text, file)
  return { ...study, losses: await readLossesFile(losses, study.design.limit) }
}

export function splitStations(bytes: Uint8Array, named: NamedColumns): ReadonlyMap<string, Uint8Array> {
  const splitter = stationSplitter(named)
  splitter.add(tableText(bytes))
  return new Map([...splitter.end().values()].map(table => [table.name, tableBytes(table)]))
}

export function stationsIn({ design, bytes }: Pick<Study, 'bytes'> & { design: Pick<Design, 'settings'> }) {
  const stations = splitStations(bytes, tables.namedColumns(design))
  return new Map([...stations].map(([name, table]) => [plainName(name), { name, bytes: table }]))
}
