/** The past of some places from a named source, as a table for the back-test. */
import { bindSource, type Choices, type NamedSource } from '@nexus/evidence/packs/named-sources'
import { type Asking, readNamed, secondsAt } from '@nexus/evidence/packs/read-named'
import { inputError, NexusError } from '@nexus/kit/errors'
import type { Dataset, Observation } from '@nexus/kit/observation'
import { SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import { findLastReport } from '../../../../oracles/sources/series/v5/absent.ts'

/** Enough for a price. Older years cost requests, and say little of today's climate. */
const DEFAULT_YEARS = 40
/** For a service that gives a year at a time. */
const DEFAULT_YEARS_IN_PARTS = 15
/** Beyond its usual delay, a source is late after so many days. Those of months need two. */
const MAX_LATE_DAYS = 93

export interface HistorySpan {
  first: string
  last: string
  /** The places whose values end long ago, with the time of the newest. */
  stopped: { name: string; last: string }[]
}

export interface NamedHistory extends HistorySpan {
  table: string
}

export interface PlaceHistory extends HistorySpan {
  /** Lines of CSV: the time, and a value for each column. */
  rows: string
}

export interface HistoryPlace {
  name: string
  choices: Choices
}

export interface HistoryColumn {
  name: string
  /** Default: that of the place's choices. */
  variable?: string
}

export interface HistoryRequest extends Asking {
  /** The first month, such as `1991-01`. */
  from: string | undefined
  columns: readonly HistoryColumn[]
}

/**
 * Reads a place with the operators' code, and keeps the values that are final.
 * @throws NexusError `usage`, `no-data`, and as `readNamed`
 */
export async function fetchPlace(
  source: NamedSource,
  { name, choices: ofPlace }: HistoryPlace,
  { from, columns, ...asking }: HistoryRequest,
): Promise<PlaceHistory> {
  const to = Math.floor(asking.clock.nowSeconds() / SECONDS_PER_DAY) * SECONDS_PER_DAY
  const window = { from: startOf(source, from, to), to }
  const due = to - source.service.delayDays * SECONDS_PER_DAY
  const stopped: HistorySpan['stopped'] = []
  const rows: { time: string; values: string[] }[] = []
  for (const [n, { variable }] of columns.entries()) {
    const choices = { ...ofPlace, ...(variable !== undefined && { variable }) }
    const dataset = await readNamed(source, choices, window, asking).catch(error => {
      if (!(error instanceof NexusError) || error.code !== 'no-rows') throw error
      throw noData(source, name, error)
    })
    const newest = findLastReport(dataset)
    const hasStopped = newest !== undefined && secondsAt(newest) < due - MAX_LATE_DAYS * SECONDS_PER_DAY
    if (hasStopped) stopped.push({ name, last: newest })
    // The parser counts the days for revisions from the newest value. Here they have passed by the calendar.
    const openDays = Number(bindSource(source, choices).options['finalAfterDays'] ?? 0)
    const found = finalRows(dataset, window.from, hasStopped ? due - openDays * SECONDS_PER_DAY : -Infinity)
    if (found.length === 0) throw noData(source, name)
    // Events can share a time, so it has a list of rows.
    const free = Map.groupBy(rows, ({ time }) => time)
    for (const { time, value } of found) {
      const known = free.get(time)?.shift()
      const row = known ?? { time, values: new Array<string>(columns.length) }
      row.values[n] = value ?? ''
      if (!known) rows.push(row)
    }
  }
  rows.sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0))
  const lines = rows.map(({ time, values }) => `${time},${values.join()}`)
  return { rows: lines.join('\n'), first: rows[0]?.time ?? '', last: rows.at(-1)?.time ?? '', stopped }
}

export const tableHeader = (places: readonly HistoryPlace[], columns: readonly HistoryColumn[]): string =>
  `${places.length > 1 ? 'station,' : ''}date,${columns.map(({ name }) => name).join()}\n`

export function tableRows(places: readonly HistoryPlace[], { name }: HistoryPlace, { rows }: PlaceHistory): string {
  const station = places.length > 1 ? `${quoted(name)},` : ''
  return `${station}${rows.split('\n').join(`\n${station}`)}\n`
}

export function joinSpans(spans: readonly HistorySpan[]): HistorySpan {
  const times = spans.flatMap(({ first, last }) => [first, last]).sort()
  return { first: times[0] ?? '', last: times.at(-1) ?? '', stopped: spans.flatMap(({ stopped }) => stopped) }
}

/** The table in memory. For many places, see history-file.ts. @throws NexusError as `fetchPlace` */
export async function fetchTable(
  source: NamedSource,
  places: readonly HistoryPlace[],
  request: HistoryRequest,
): Promise<NamedHistory> {
  let table = tableHeader(places, request.columns)
  const spans: HistorySpan[] = []
  for (const place of places) {
    const history = await fetchPlace(source, place, request)
    table += tableRows(places, place, history)
    spans.push(history)
  }
  return { table, ...joinSpans(spans) }
}

/** The same for one column. */
export const fetchHistory = (
  source: NamedSource,
  places: readonly HistoryPlace[],
  { column, ...asking }: Omit<HistoryRequest, 'columns'> & { column: string },
): Promise<NamedHistory> => fetchTable(source, places, { ...asking, columns: [{ name: column }] })

function startOf({ id, service }: NamedSource, from: string | undefined, now: number): number {
  const since = service.since === null ? -Infinity : secondsAt(service.since)
  const years = service.maxDaysPerRequest === undefined ? DEFAULT_YEARS : DEFAULT_YEARS_IN_PARTS
  if (from === undefined) return Math.max(since, secondsAt(`${new Date(now * 1000).getUTCFullYear() - years}-01`))
  if (!/^[12]\d{3}-(0[1-9]|1[0-2])$/.test(from))
    throw inputError('usage', `invalid month "${from}": expected one such as 1991-01`)
  if (secondsAt(from) >= now) throw inputError('usage', `${id} has nothing from ${from} on: name a past month`)
  return Math.max(since, secondsAt(from))
}

/** From the first value to the last one that the source will not change. */
function finalRows({ observations, coverage }: Dataset, from: number, finalUntil: number): readonly Observation[] {
  const end = Math.max(finalUntil, coverage.to === null ? -Infinity : secondsAt(coverage.to))
  const rows = observations.filter(({ time }) => {
    const seconds = secondsAt(time)
    return seconds >= from && seconds < end
  })
  const lastReport = findLastReport({ observations, coverage }) ?? ''
  const hasValue = ({ value, time }: Observation) => value !== null && time <= lastReport
  // Before its first report and after its last, a place did not count zero: it did not count.
  const first = rows.findIndex(row => hasValue(row) && row.quality !== 'absent')
  return first < 0 ? [] : rows.slice(first, rows.findLastIndex(hasValue) + 1)
}

const noData = ({ id }: NamedSource, place: string, cause?: NexusError) =>
  inputError(
    'no-data',
    `${id} has no final values for ${place}${cause ? ` (${cause.message})` : ''}: check what you named, with \`nexus source show ${id}\``,
    { source: id, place },
    cause,
  )

const quoted = (text: string): string => (/[",;\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text)
