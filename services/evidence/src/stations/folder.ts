import { readdir } from 'node:fs/promises'
import { basename, extname, join, relative } from 'node:path'
import { inputError, NexusError } from '@nexus/kit/errors'
import { Refusal as TableRefusal } from '@nexus/kit/refusal'
import { formatUtcSeconds } from '@nexus/kit/time'
import { plainName } from '../../../../oracles/shared/intake/dialect.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { readLoggerFile } from './logger-file.ts'
import { type Records, Series } from './series.ts'
import type { Station } from './tables.ts'
import type { LoggerDates } from './timestamps.ts'

export interface Gauge {
  id: string
  records: Records
}

export interface Folder {
  /** By `plainName` of their ids. */
  gauges: ReadonlyMap<string, Gauge>
  files: number
  /** Errors of reading, one line each. */
  problems: readonly string[]
}

export interface FolderSettings {
  folder: string
  /** Tables that lie in the folder, too, and are no data. */
  except: readonly string[]
  stations: ReadonlyMap<string, Station>
  /** Unix seconds: what is dated later is left out. */
  now: number
  offset: number
  dates: LoggerDates | null
}

const DATA = new Set(['.dat', '.csv', '.txt', '.tsv', '.xlsx', '.backup'])
/** Tables of one logger that are this far behind another are no longer written, in seconds. */
const OUT_OF_USE = 2 * 86_400

type Tables = { id: string; tables: Map<string, Series> }

/** Reads all files of loggers in a folder and the folders in it. A file that cannot be read does not stop the others. */
export async function readFolder(settings: FolderSettings): Promise<Folder> {
  const { folder, stations, now, offset, dates } = settings
  const found = new Map<string, Tables>()
  const problems: string[] = []
  const paths = await dataFiles(settings)
  const stationOf = (path: string) => stationNamed(basename(path, extname(path)), stations)
  const sensorOf = (station: string) => stations.get(plainName(station))?.sensor ?? null
  let [later, lastId, lastKey] = [0, '', '']
  let files = 0
  for (const path of paths) {
    const name = relative(folder, path)
    try {
      const { hasRain, badLines, firstBadLine } = await readLoggerFile(
        path,
        { offset, dates, stationOf, sensorOf },
        ({ station, table, at, rain, battery }) => {
          if (at > now) {
            later += 1
            return
          }
          if (station !== lastId) [lastId, lastKey] = [station, plainName(station)]
          seriesOf(found, lastKey, station, table).add(at, rain, battery)
        },
      )
      if (hasRain) files += 1
      else problems.push(`${name}: no columns of time and rain`)
      if (badLines > 0) problems.push(`${name}: ${badLines} damaged lines left out, the first is line ${firstBadLine}`)
    } catch (error) {
      const isOfFile = error instanceof Refusal || error instanceof TableRefusal || error instanceof NexusError
      if (!isOfFile && (error as NodeJS.ErrnoException).syscall === undefined) throw error
      problems.push(`${name}: ${(error as Error).message}`)
    }
  }
  if (later > 0)
    problems.push(
      `${later} records are dated after ${formatUtcSeconds(now)}, and were left out. If they should not be, check the clocks or state their --zone`,
    )
  const gauges = new Map(
    [...found].map(([key, { id, tables }]) => [key, { id, records: recordsOf([...tables.values()]) }]),
  )
  return { gauges, files, problems }
}

async function dataFiles({ folder, except }: FolderSettings): Promise<string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch(cause => {
    throw inputError('no-such-folder', `${folder} cannot be read: ${(cause as Error).message}`, { folder }, cause)
  })
  return (
    entries
      // a link to a folder is reported as one that cannot be read
      .filter(entry => entry.isFile() || entry.isSymbolicLink())
      .filter(entry => !entry.name.startsWith('.') && DATA.has(extname(entry.name).toLowerCase()))
      .map(entry => join(entry.parentPath, entry.name))
      .filter(path => !except.some(other => relative(other, path) === ''))
      .sort()
  )
}

/** `ahero-2026 (1)` is a file of `Ahero`, if there is such a station. */
function stationNamed(stem: string, stations: ReadonlyMap<string, Station>): string {
  const plain = plainName(stem)
  const fitting = [...stations].filter(([key]) => plain.startsWith(key) && !/^[\p{L}\d]/u.test(plain.slice(key.length)))
  return fitting.sort(([a], [b]) => b.length - a.length)[0]?.[1].id ?? stem
}

function seriesOf(found: Map<string, Tables>, key: string, id: string, table: string): Series {
  const station = found.get(key) ?? { id, tables: new Map<string, Series>() }
  const series = station.tables.get(table) ?? new Series()
  found.set(key, station)
  station.tables.set(table, series)
  return series
}

/** Loggers write the same rain by the minute, hour and day. The table of the shortest interval counts, with what others have of that interval. */
function recordsOf(tables: readonly Series[]): Records {
  const all = tables.map(series => series.records())
  const [only] = all
  if (only !== undefined && all.length === 1) return only
  const newest = Math.max(...all.map(({ at }) => at.at(-1) ?? 0))
  const current = all.filter(({ at }) => (at.at(-1) ?? 0) >= newest - OUT_OF_USE)
  const shortest = Math.min(...current.map(intervalOf))
  const merged = new Series()
  for (const records of all) {
    const ratio = intervalOf(records) / shortest
    if (ratio < 2 / 3 || ratio > 3 / 2) continue
    records.at.forEach((at, i) => {
      merged.add(at, records.rain[i] ?? Number.NaN, records.battery[i] ?? Number.NaN)
    })
  }
  return merged.records()
}

/** The usual time between two records in seconds: the median. A day if there is only one. */
export function intervalOf({ at }: Records): number {
  if (at.length < 2) return 86_400
  const gaps = at.subarray(1).map((time, i) => time - (at[i] ?? 0))
  return gaps.sort()[Math.floor(gaps.length / 2)] ?? 86_400
}
