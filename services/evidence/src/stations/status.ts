import { plainName } from '../../../../oracles/shared/intake/dialect.ts'
import { type Gauge, intervalOf } from './folder.ts'
import { type Blocked, blocked, type Daily, dailyRain } from './neighbours.ts'
import { frozen, jump, type Kind, lowBattery, silenceAfter, withoutValues, withoutVisits } from './rules.ts'
import type { Records } from './series.ts'
import type { Station } from './tables.ts'
import type { Visit } from './visits.ts'

/** Times are unix seconds. `visited`: somebody was there after it happened, and it has not happened since. */
export type Finding = { visited: boolean } & (
  | ({ kind: 'blocked' } & Blocked)
  | { kind: 'frozen'; mm: number; records: number; from: number; to: number }
  | { kind: 'jump'; mm: number; at: number }
  | { kind: 'no-values'; from: number; to: number }
  | ({ kind: 'left-out' } & LeftOutDay)
  | { kind: 'silent'; since: number | null; battery: number | null }
  | { kind: 'low-battery'; volts: number; at: number }
)

/** The last day for which evidence did without a station. */
export interface LeftOutDay {
  /** Unix seconds: when the day ended. */
  at: number
  /** How many days there are. */
  days: number
  reason: string
  policies: readonly string[]
}

export type State = 'doubtful' | 'silent' | 'low-battery' | 'visited' | 'good'

export interface StationStatus {
  id: string
  name: string
  state: State
  /** How many covers rest on it. */
  covers: number
  lastRecordAt: number | null
  intervalSeconds: number | null
  lastVisit: Visit | null
  findings: readonly Finding[]
}

export interface StatusInput {
  gauges: ReadonlyMap<string, Gauge>
  stations: ReadonlyMap<string, Station>
  covers: ReadonlyMap<string, number>
  /** The oldest first. */
  visits: readonly Visit[]
  now: number
  /** Seconds that the clocks of the loggers are ahead of UTC. */
  offset: number
  /** In volts; null: that of 12 V batteries. */
  batteryLimit: number | null
  /** By ID in the register. */
  leftOut: ReadonlyMap<string, LeftOutDay>
}

interface Judged {
  id: string
  name: string
  records: Records
  interval: number
  daily: Daily
  visits: readonly Visit[]
  leftOut: LeftOutDay | undefined
}

/** Every gauge that has records or a place; those that need somebody come first. */
export function statusOf(input: StatusInput): StationStatus[] {
  const { gauges, stations, covers } = input
  const visits = Map.groupBy(
    input.visits.filter(({ at }) => at <= input.now),
    ({ station }) => plainName(station),
  )
  const keys = [...new Set([...stations.keys(), ...gauges.keys()])]
  const judged = keys.map(key => prepare(input, key, visits.get(key) ?? []))
  const all = judged.map(({ daily }) => daily)
  return judged
    .map((gauge, i) => {
      const findings = findingsOf(gauge, all, input)
      const { id, name, records, interval } = gauge
      const lastRecordAt = records.at.at(-1) ?? null
      return {
        id,
        name,
        state: stateOf(findings),
        covers: covers.get(keys[i] ?? '') ?? 0,
        lastRecordAt,
        intervalSeconds: lastRecordAt === null ? null : interval,
        lastVisit: gauge.visits.at(-1) ?? null,
        findings,
      }
    })
    .sort(byUrgency)
}

const NO_RECORDS: Records = { at: new Float64Array(), rain: new Float32Array(), battery: new Float32Array() }

function prepare({ gauges, stations, offset, leftOut }: StatusInput, key: string, visits: readonly Visit[]): Judged {
  const [gauge, station] = [gauges.get(key), stations.get(key)]
  const id = station?.id ?? gauge?.id ?? key
  const interval = intervalOf(gauge?.records ?? NO_RECORDS)
  const times = visits.map(({ at }) => at)
  const records = withoutVisits(gauge?.records ?? NO_RECORDS, interval, times)
  const daily = { station: id, place: station?.place ?? null, days: dailyRain(records, interval, offset) }
  return { id, name: station?.name ?? id, records, interval, daily, visits, leftOut: leftOut.get(station?.site ?? '') }
}

function findingsOf(gauge: Judged, all: readonly Daily[], { now, offset, batteryLimit }: StatusInput): Finding[] {
  const { records, interval, daily, visits } = gauge
  const visitAt = visits.at(-1)?.at ?? Number.NEGATIVE_INFINITY
  const last = records.at.at(-1)
  const isVisited = (at: number) => at <= visitAt
  /** Who was there a moment ago has to wait for new records. */
  const isWaiting = (at: number) => isVisited(at) && now - visitAt <= silenceAfter(interval)
  const found: Finding[] = []

  const dry = blockedSince(daily, all, Math.floor((visitAt + offset) / 86_400))
  if (dry !== null) found.push(dry)
  const stuck = frozen(records)
  if (stuck !== null) found.push({ kind: 'frozen', ...stuck, visited: isVisited(stuck.to) })
  const leap = jump(records, interval)
  if (leap !== null) found.push({ kind: 'jump', ...leap, visited: isVisited(leap.at) })
  const empty = withoutValues(records, interval)
  if (empty !== null) found.push({ kind: 'no-values', ...empty, visited: isWaiting(empty.to) })

  const { leftOut } = gauge
  if (leftOut) found.push({ kind: 'left-out', ...leftOut, visited: isVisited(leftOut.at) })

  if (last === undefined || now - last > silenceAfter(interval)) {
    const volts = records.battery.findLast(value => !Number.isNaN(value)) ?? null
    found.push({ kind: 'silent', since: last ?? null, battery: volts, visited: isWaiting(last ?? 0) })
  } else {
    // a battery that is still low after the visit was not changed
    const low = lowBattery(records, batteryLimit, visitAt) ?? lowBattery(records, batteryLimit)
    if (low !== null) found.push({ kind: 'low-battery', ...low, visited: isVisited(low.at) })
  }
  return found
}

/** Days after the last visit count anew; what they do not show, those before it may have. */
function blockedSince(daily: Daily, all: readonly Daily[], visitDay: number): Finding | null {
  const part = (isPart: (day: number) => boolean) => new Map([...daily.days].filter(([day]) => isPart(day)))
  const after = blocked(
    daily,
    part(day => day > visitDay),
    all,
  )
  if (after !== null) return { kind: 'blocked', ...after, visited: false }
  const before = blocked(
    daily,
    part(day => day <= visitDay),
    all,
  )
  return before && { kind: 'blocked', ...before, visited: true }
}

/** The first of these that a gauge has is its state: one that sends nothing is never called anything better than silent. */
const STATES: readonly (readonly [State, readonly Kind[]])[] = [
  ['silent', ['silent']],
  ['doubtful', ['blocked', 'frozen', 'jump', 'no-values', 'left-out']],
  ['low-battery', ['low-battery']],
]

function stateOf(findings: readonly Finding[]): State {
  const open = findings.filter(({ visited }) => !visited)
  const found = STATES.find(([, kinds]) => open.some(({ kind }) => kinds.includes(kind)))
  return found?.[0] ?? (findings.length > 0 ? 'visited' : 'good')
}

const URGENCY: readonly State[] = ['doubtful', 'silent', 'low-battery', 'visited', 'good']

/** Gauges that covers rest on, then the others; doubtful ones first, since wrong rain pays wrongly. */
function byUrgency(a: StationStatus, b: StationStatus): number {
  const isOpen = ({ state }: StationStatus) => state !== 'visited' && state !== 'good'
  const group = (one: StationStatus) => (isOpen(one) ? (one.covers > 0 ? 0 : 1) : 2)
  return (
    group(a) - group(b) ||
    URGENCY.indexOf(a.state) - URGENCY.indexOf(b.state) ||
    b.covers - a.covers ||
    a.name.localeCompare(b.name, 'en')
  )
}
