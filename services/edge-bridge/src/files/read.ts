import { readInputFile } from '@nexus/evidence/packs/input-file'
import {
  hasSeveralSensors,
  type InstrumentTable,
  instrumentTable,
  instrumentText,
} from '@nexus/evidence/stations/instrument'
import { doubtAboutKind } from '@nexus/evidence/stations/instrument-kinds'
import { isEventLog } from '@nexus/evidence/stations/instrument-readings'
import { type Fault, timedRows, usualInterval } from '@nexus/evidence/stations/instrument-times'
import { MAX_AHEAD_SECONDS } from '@nexus/evidence/stations/signed/batch'
import { inputError, NexusError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import { Refusal } from '@nexus/kit/tables/refusal'
import { DAY } from '@nexus/kit/time'
import type { FolderConfig } from './config.ts'
import { type Series, seriesIn } from './series.ts'

export interface FileContent {
  series: Series[]
  /** What was left out. */
  notes: string[]
  /** When the next row that lies in the future is due, in unix seconds. */
  retryAt: number | null
}

/** An alarm about a damaged line ends when the file has grown by so much. */
const REPORTED_SECONDS = 7 * DAY
/** Rows that were signed before help to judge new ones. */
const CONTEXT_SECONDS = 2 * DAY
const STATION_COLUMN = /^(?:station(?:[ _]?(?:id|name))?|wsi_local)$/

export const isAboutFile = (error: unknown): error is Error => error instanceof NexusError || error instanceof Refusal

/**
 * @param isGrowing the logger may still be writing the last line
 * @returns null for a file without rows, such as a note or a header. @throws NexusError, Refusal
 */
export async function tableIn(
  file: string,
  isGrowing = false,
): Promise<{ table: InstrumentTable | null; isWhole: boolean }> {
  const text = instrumentText(await readInputFile(file))
  const isWhole = !isGrowing || text.endsWith('\n')
  const whole = isWhole ? text : text.slice(0, text.lastIndexOf('\n') + 1)
  const table = instrumentTable(whole)
  if (table === null && (whole.match(/^"?\d.*[\t ,;|]"?-?\d/gm)?.length ?? 0) > 1)
    throw inputError('no-readings', 'its rows have no dates that can be read: save them as 2026-12-15 13:30')
  return { table, isWhole }
}

/** The station that a file names. HOBO's title changes with each launch. */
export const stationIn = (table: InstrumentTable): string | undefined =>
  isEventLog(table) ? undefined : (table.station ?? stationsInRows(table)[0])

function stationsInRows({ columns, rows }: InstrumentTable): string[] {
  const place = columns.findIndex(name => STATION_COLUMN.test(plainName(name)))
  return [...new Set(rows.flatMap(({ cells }) => cells[place] || []))]
}

/** @param until the rows up to this time were taken before. @throws NexusError, Refusal if the table does not fit the mapping */
export function contentOf(table: InstrumentTable, config: FolderConfig, until: number, now: number): FileContent {
  requireSameSource(table, config)
  if (config.stamp === 'begin' && hasSeveralSensors(table))
    throw inputError(
      'other-columns',
      'its sensors can have different intervals: for --stamp begin, save one sensor a file',
    )
  const latest = now + MAX_AHEAD_SECONDS
  const timed = timedRows(table, config, latest)
  const { rows, future } = timed
  const notes: string[] = []
  const all = config.values.flatMap(value => {
    try {
      return [seriesIn(table, timed, value)]
    } catch (error) {
      // a battery in per cent must not stop the rain
      const isMinor = config.values.length > 1 && (value.metric === 'battery' || value.metric === 'temperature')
      if (!(isMinor && error instanceof NexusError && error.code === 'which-unit')) throw error
      notes.push(`${value.metric} is left out: ${error.message}`)
      return []
    }
  })
  const faults = [...timed.faults, ...all.flatMap(one => one.faults)].sort((a, b) => a.line - b.line)
  const damaged = new Set(faults.map(({ line }) => line)).size - future.length
  if (damaged > 1 && 2 * damaged > table.rows.length)
    throw inputError('no-readings', `most rows cannot be read; ${faultText(faults)}`)
  const last = rows.at(-1)?.at ?? 0
  for (const one of all) requireKind(one, Math.min(until, last - CONTEXT_SECONDS))
  const firstRecent = rows.find(({ at }) => at > Math.min(until, last - REPORTED_SECONDS))
  const isGrown = firstRecent !== rows[0] && (rows[0]?.line ?? 0) < (firstRecent?.line ?? 0)
  const recent = faults.filter(({ line }) => !isGrown || line >= (firstRecent?.line ?? 0) - 1)
  if (recent.length > 0) notes.push(`rows are set aside; ${faultText(recent)}`)
  const shift = config.stamp === 'begin' && rows.length > 0 ? intervalOf(rows, config) : 0
  const due = [...future, ...rows.filter(({ at }) => at + shift > latest)].map(({ at }) => at + shift)
  const series = all.map(one => ({
    ...one,
    cells: one.cells.map(cell => ({ ...cell, at: cell.at + shift })).filter(({ at }) => at <= latest),
  }))
  return { series, notes, retryAt: due.length === 0 ? null : due.reduce((a, b) => Math.min(a, b)) }
}

/** @param from earlier values are not looked at. @throws NexusError `which-kind` */
export function requireKind({ name, config, cells }: Omit<Series, 'faults'>, from = 0): void {
  const points = cells.flatMap(({ at, value }) => (value === null || at <= from ? [] : [{ at, value: Number(value) }]))
  const doubt = doubtAboutKind(name, config, points)
  if (doubt) throw inputError('which-kind', doubt)
}

function intervalOf(rows: readonly { at: number }[], { confirmed }: FolderConfig): number {
  const interval = (rows.length < 3 && confirmed?.intervalSeconds) || usualInterval(rows)
  if (interval === 0) throw inputError('no-readings', 'a single row does not say when its interval ends')
  return interval
}

function requireSameSource(table: InstrumentTable, { zone, confirmed }: FolderConfig): void {
  const refuse = (message: string) => inputError('other-source', message)
  const stations = stationsInRows(table)
  if (stations.length > 1) throw refuse(`it has rows of ${stations.slice(0, 3).join(', ')}: save one station a file`)
  const station = stationIn(table)
  if (confirmed?.station && station && plainName(station) !== plainName(confirmed.station))
    throw refuse(`it is of the station "${station}", not "${confirmed.station}"`)
  // earlier releases did not read the names of zones, so they confirmed none
  const isUnconfirmed = !/^[+-]/.test(table.zone ?? '') && (confirmed?.zone ?? '+00:00') === '+00:00'
  if (confirmed && !isUnconfirmed && zone && table.zone && table.zone !== zone && table.zone !== confirmed.zone)
    throw refuse(`its clock is at ${table.zone}, not at ${zone}`)
}

function faultText(faults: readonly Fault[]): string {
  const more = new Set(faults.map(({ line }) => line)).size - 1
  return `line ${faults[0]?.line}: ${faults[0]?.reason}${more > 0 ? `, and ${more} more` : ''}`
}
