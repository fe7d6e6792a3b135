/** A row is signed once, also if its file or its mapping is corrected later. */
import { crc32 } from 'node:zlib'
import type { InstrumentTable } from '@nexus/evidence/stations/instrument'
import { timedRows } from '@nexus/evidence/stations/instrument-times'
import type { Metric } from '@nexus/evidence/stations/signed/reading'
import type { FolderConfig } from './config.ts'
import { findShift, isAboutFile } from './read.ts'
import type { LongSeries } from './series.ts'
import type { FileState } from './states.ts'

type ClockSettings = Pick<FolderConfig, 'time' | 'zone' | 'dates' | 'stamp'>
type Checksums = Partial<Record<Metric, { since: number; sum: number }>>

export const encodeClock = ({ time, zone, dates, stamp }: ClockSettings): string =>
  JSON.stringify({ time, zone, dates, stamp })

/** The time up to which rows were taken. In another zone, the last of them would look new. */
export function findTakenUntil(table: InstrumentTable, { until, clock }: FileState, config: FolderConfig): number {
  if (!clock || until === 0 || clock === encodeClock(config)) return until
  const { time, zone, dates, stamp } = JSON.parse(clock) as ClockSettings // as `encodeClock` wrote it
  const taken = findTakenLines(table, { ...config, time, zone, dates, stamp }, until)
  const { rows } = timedRows(table, config)
  const last = rows.findLast(({ line }) => taken.has(line))
  return last ? Math.max(until, last.at + findShift(rows, config)) : until
}

function findTakenLines(table: InstrumentTable, former: FolderConfig, until: number): Set<number> {
  try {
    const { rows } = timedRows(table, former)
    const shift = findShift(rows, former)
    return new Set(rows.filter(({ at }) => at + shift <= until).map(({ line }) => line))
  } catch (error) {
    if (isAboutFile(error)) return new Set() // another kind of export has replaced the file
    throw error
  }
}

/** Whether rows that were taken have other values now. A file that has dropped its first or last rows cannot be compared. */
export function compareTaken(
  file: FileState,
  series: readonly LongSeries[],
): { isChanged: boolean; checksums: string } {
  const before = JSON.parse(file.checksums ?? '{}') as Checksums // as this function wrote them
  const after: Checksums = {}
  let isChanged = false
  for (const { config, cells } of series) {
    const [first, last] = [cells.at(0), cells.at(-1)]
    if (!first || !last || last.at < file.until || after[config.metric]) continue
    let sum = 0
    let takenSum = 0
    for (const { at, value } of cells) {
      sum = crc32(`${at} ${value && Number(value)};`, sum)
      if (at <= file.until) takenSum = sum
    }
    const known = before[config.metric]
    isChanged ||= known !== undefined && first.at <= known.since && takenSum !== known.sum
    after[config.metric] = { since: first.at, sum }
  }
  return { isChanged, checksums: JSON.stringify(after) }
}
