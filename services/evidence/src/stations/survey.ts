import { stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { plainName } from '../../../../oracles/shared/intake/dialect.ts'
import { readIntactFile } from '../packs/intact-file.ts'
import { refusalAsInputError } from '../packs/refusal.ts'
import { readFolder } from './folder.ts'
import { type LeftOutDay, type StationStatus, type StatusInput, statusOf } from './status.ts'
import { readCovers, readStations, type Station } from './tables.ts'
import type { LoggerDates } from './timestamps.ts'
import { readVisits } from './visits.ts'

export interface SurveySettings {
  folder: string
  /** Null: `stations.csv` in the folder, if there is one. */
  stationsFile: string | null
  coversFile: string | null
  now: number
  offset: number
  dates: LoggerDates | null
  batteryLimit: number | null
  /** By ID in the register on chain; left out, nobody has asked the chain. */
  leftOut?: ReadonlyMap<string, LeftOutDay>
}

export interface Survey {
  gauges: readonly StationStatus[]
  /** Notes about the files for the reader, one line each. */
  notes: readonly string[]
}

/** Reads a folder of loggers' files and judges each gauge. @throws NexusError */
export async function survey(settings: SurveySettings): Promise<Survey> {
  const { folder, stationsFile, coversFile, now, offset, dates, batteryLimit, leftOut = new Map() } = settings
  const stations = await stationsIn(folder, stationsFile)
  const covers = coversFile === null ? new Map<string, number>() : await readTable(coversFile, readCovers)
  const except = [stationsFile ?? join(folder, STATIONS), ...(coversFile === null ? [] : [coversFile])]
  const { gauges, problems } = await readFolder({ folder, except, stations, now, offset, dates })
  const { visits, problems: badVisits } = await readVisits(folder)
  if (gauges.size + stations.size === 0)
    throw inputError(
      'no-gauges',
      [`${folder} has no files of rain gauges: expected TOA5 or CSV with columns of time and rain`, ...problems].join(
        '\n',
      ),
      { folder },
    )
  const input = { gauges, stations, covers, visits, now, offset, batteryLimit, leftOut }
  return { gauges: statusOf(input), notes: [...notesOf(input), ...problems, ...badVisits] }
}

const STATIONS = 'stations.csv'

/** By `plainName` of their ids; none if there is no table. @throws NexusError */
export async function stationsIn(folder: string, file: string | null): Promise<ReadonlyMap<string, Station>> {
  const own = join(folder, STATIONS)
  const isThere =
    file !== null ||
    (await stat(own).then(
      () => true,
      () => false,
    ))
  return isThere ? readTable(file ?? own, readStations) : new Map()
}

async function readTable<T>(file: string, read: (bytes: Uint8Array) => T): Promise<T> {
  const bytes = await readIntactFile(file)
  try {
    return read(bytes)
  } catch (error) {
    throw refusalAsInputError(error, { file: basename(file) })
  }
}

function notesOf({ gauges, stations, covers, visits }: StatusInput): string[] {
  const keys = new Set([...gauges.keys(), ...stations.keys()])
  const unplaced = [...keys].filter(key => !stations.get(key)?.place)
  const strange = (names: Iterable<string>) => [...new Set(names)].filter(name => !keys.has(plainName(name))).join(', ')
  const [uncovered, unvisited] = [strange(covers.keys()), strange(visits.map(({ station }) => station))]
  return [
    ...(unplaced.length === keys.size
      ? [`not compared with neighbours: ${STATIONS} with the columns station, latitude and longitude is missing`]
      : unplaced.length > 0
        ? [`not compared with neighbours, since they have no place in ${STATIONS}: ${unplaced.length} gauges`]
        : []),
    ...(uncovered === '' ? [] : [`covers rest on stations that are not here: ${uncovered}`]),
    ...(unvisited === '' ? [] : [`visits of stations that are not here: ${unvisited}`]),
  ]
}
