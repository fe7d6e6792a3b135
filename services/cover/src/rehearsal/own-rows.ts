import { plainName } from '@nexus/kit/tables/dialect'
import { tableText } from '../../../../oracles/shared/intake/table-text.ts'
import { type StationTable, stationSplitter, tableBytes } from '../backtest/history/stations.ts'

/** How a history begins that was fetched for a design's places. */
const FETCHED_HEADER = 'station,date,'
const tablesByFile = new WeakMap<Uint8Array, ReadonlyMap<string, StationTable>>()

function splitOnce(bytes: Uint8Array): ReadonlyMap<string, StationTable> {
  const known = tablesByFile.get(bytes)
  if (known) return known
  const splitter = stationSplitter({ date: null, value: null })
  splitter.add(tableText(bytes))
  const tables = splitter.end()
  tablesByFile.set(bytes, tables)
  return tables
}

export type ReaderOptions = Readonly<Record<string, unknown>>

/** The stations that a reader chooses. In `where`, the back-test puts the station last. */
export const listStations = (options: ReaderOptions): string[] =>
  Object.entries(options).flatMap(([name, value]) => {
    if (/(^|\.)where$/.test(name)) return /(?:^|;)[^=;!<>]+=([^;]+)$/.exec(`${value}`)?.[1] ?? []
    return /(^|\.)station$/.test(name) && value !== null ? `${value}` : []
  })

/** All places share a fetched history. This gives a reader its station's rows, so that not each place parses all. Other files stay whole. */
export function narrowToStation(bytes: Uint8Array, options: ReaderOptions = {}): Uint8Array {
  const [station, other] = new Set(listStations(options))
  const isFetched = new TextDecoder().decode(bytes.subarray(0, FETCHED_HEADER.length)) === FETCHED_HEADER
  const table = isFetched && station && other === undefined && splitOnce(bytes).get(plainName(station))
  return table ? tableBytes(table) : bytes
}
