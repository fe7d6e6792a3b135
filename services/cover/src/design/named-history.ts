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

export interface NamedHistory {
  table: string
  first: string
  last: string
  /** The places whose values end long ago, with the time of the newest. */
  stopped: { name: string; last: string }[]
}

/**
 * Reads each place with the operators' code, and keeps the values that are final.
 * @param from the first month, such as `1991-01`
 * @throws NexusError `usage`, `no-data`, and as `readNamed`
 */
export async function fetchHistory(
  source: NamedSource,
  places: readonly { name: string; choices: Choices }[],
  { from, column, ...asking }: Asking & { from: string | undefined; column: string },
): Promise<NamedHistory> {
  const to = Math.floor(asking.clock.nowSeconds() / SECONDS_PER_DAY) * SECONDS_PER_DAY
  const window = { from: startOf(source, from, to), to }
  const isSeveral = places.length > 1
  const lines = [`${isSeveral ? 'station,' : ''}date,${column}`]
  const times: string[] = []
  const stopped: NamedHistory['stopped'] = []
  const due = to - source.service.delayDays * SECONDS_PER_DAY
  for (const { name, choices } of places) {
    const dataset = await readNamed(source, choices, window, asking).catch(error => {
      if (!(error instanceof NexusError) || error.code !== 'no-rows') throw error
      throw noData(source, name, error)
    })
    const newest = findLastReport(dataset)
    const hasStopped = newest !== undefined && secondsAt(newest) < due - MAX_LATE_DAYS * SECONDS_PER_DAY
    if (hasStopped) stopped.push({ name, last: newest })
    // The parser counts the days for revisions from the newest value. Here they have passed by the calendar.
    const openDays = Number(bindSource(source, choices).options['finalAfterDays'] ?? 0)
    const rows = finalRows(dataset, window.from, hasStopped ? due - openDays * SECONDS_PER_DAY : -Infinity)
    if (rows.length === 0) throw noData(source, name)
    const station = isSeveral ? `${quoted(name)},` : ''
    for (const { time, value } of rows) lines.push(`${station}${time},${value ?? ''}`)
    times.push(rows[0]?.time ?? '', rows.at(-1)?.time ?? '')
  }
  times.sort()
  return { table: `${lines.join('\n')}\n`, first: times[0] ?? '', last: times.at(-1) ?? '', stopped }
}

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
  const rows = observations.filter(({ time }) => secondsAt(time) >= from && secondsAt(time) < end)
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
