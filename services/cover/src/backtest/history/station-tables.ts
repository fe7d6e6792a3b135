import { inputError, NexusError } from '@nexus/kit/errors'
import { isZip } from '@nexus/kit/tables/archive'
// The sealed reader, not that of the kit: station names must come out as operators read them.
import { tableText } from '../../../../../oracles/shared/intake/table-text.ts'
import { sheetOf } from '../../../../../oracles/shared/table/workbook.ts'
import type { Design } from '../../design/design.ts'
import { hasThirdReader } from '../../sheet/model-version.ts'
import type { Sheet } from '../../sheet/schema.ts'
import { USUAL_VARIABLES } from '../../sheet/variables.ts'
import type { StationsInput, Study } from '../study.ts'
import type { BatchStore } from './station-store.ts'
import { type StationTable, stationSplitter, stationsAre } from './stations.ts'

type Input = StationsInput & Pick<Study, 'host'>

export const findSetting = ({ settings }: Pick<Design, 'settings'>, name: string): string | null =>
  settings.find(text => text.startsWith(`${name}=`))?.slice(name.length + 1) ?? null

export const namedColumns = (design: Pick<Design, 'settings'>) => ({
  date: findSetting(design, 'date'),
  value: findSetting(design, 'value'),
})

/** Whether the column of places has a name that only newer adapters can do without. */
export function hasOwnPlaceName(tables: ReadonlyMap<string, StationTable>, design: Pick<Design, 'settings'>): boolean {
  const [first] = tables.values()
  return (
    Boolean(first?.column) && stationsAre(new TextDecoder().decode(first?.pieces[0]), namedColumns(design)) !== 'column'
  )
}

/** Whether a history was refused because it has several stations. */
export async function hasSeveralStations(error: unknown, history: Input): Promise<boolean> {
  if (!(error instanceof NexusError)) return false
  if (error.code === 'several-stations') return true
  // some parsers know no stations, or none that have a column of their own
  if (error.code === 'duplicate-time' || (error.code === 'no-column' && history.design.sheet))
    return (await stationTables(history)).size > 1
  return error.code === 'no-column' && stationsAre(tableText(history.bytes), namedColumns(history.design)) === 'across'
}

/** The table of each station in a history with several, by its plain name. */
export async function stationTables(history: Input): Promise<ReadonlyMap<string, StationTable>> {
  if (history.parts === undefined) return splitHistory(history)
  if (history.host.splitLargeHistory) return history.host.splitLargeHistory(history)
  throw inputError('input-too-large', 'the history is too large to be read at once: split it by station')
}

/** The name of a column of measurements, for the models that read no rain. */
const VALUES: Readonly<Record<string, string>> = { 'hot-days': 'tmax', 'river-level': 'level' }

/**
 * Splits a history into its stations.
 * @param pieces the text of a history that has `parts`
 * @param store keeps their rows. Default: the memory
 */
export async function splitHistory(
  { design, bytes }: StationsInput,
  pieces?: Iterable<string> | AsyncIterable<string>,
  store?: BatchStore,
): Promise<ReadonlyMap<string, StationTable>> {
  const knowsWeeks = hasThirdReader(design.versions) || findSetting(design, 'weeks') !== null
  const weekColumn = findSetting(design, 'weeks') === null ? undefined : findSetting(design, 'time')?.split(',').at(-1)
  const named = { ...namedColumns(design), place: findSetting(design, 'placeColumn'), knowsWeeks, weekColumn }
  const sheet = findSetting(design, 'sheet')
  const splitter = stationSplitter(
    named,
    Object.keys(design.sheet?.variables ?? {})[0] ?? VALUES[design.index.model ?? ''],
    store,
  )
  if (isZip(bytes)) splitter.add(sheetOf(bytes, sheet, text => stationsAre(text, named) !== null).text)
  else for await (const text of pieces ?? [tableText(bytes)]) splitter.add(text)
  const tables = splitter.end()
  return design.sheet && areVariables([...tables.values()], design.sheet) ? new Map() : tables
}

/** Columns side by side are no stations if a term sheet needs several, or one of them is named as a variable is. */
function areVariables(tables: readonly StationTable[], { variables }: Sheet): boolean {
  if (tables[0]?.column !== null) return false
  const own = Object.values(variables)
  const names = Object.keys({ ...USUAL_VARIABLES, ...variables }).map(name => name.toLowerCase())
  const isVariable = ({ name }: StationTable) => names.includes(name.toLowerCase().replace(/ *[([].*/, ''))
  return own.length > 1 || own[0]?.column !== undefined || tables.some(isVariable)
}
