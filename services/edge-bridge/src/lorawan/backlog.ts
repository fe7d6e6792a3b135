/** Stores what is known of each device's late uplinks, and tells its owner what became of them. */
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Dated, Dating } from './dating.ts'
import type { Rhythm } from './rhythm.ts'
import type { Uplink } from './uplink.ts'

export const backlogsMigration = 'CREATE TABLE backlogs (device TEXT PRIMARY KEY, state TEXT NOT NULL) STRICT'

export interface Backlog extends Dating {
  rhythm: Rhythm
  /** The late uplinks of the last day. Times are unix seconds. */
  report?: { from: number; to: number; late: number; undatable: number }
}

/** So that the next uplink does not end the alarm before anybody has seen it. */
const ALARM_SECONDS = DAY

export function loadBacklog(store: Store, device: string): Backlog {
  const row = store.get<{ state: string }>('SELECT state FROM backlogs WHERE device = ?', device)
  if (!row) return { offsets: [], waiting: [], rhythm: {} }
  const state = JSON.parse(row.state) as Backlog // as `saveBacklog` wrote it
  const revive = <T extends Uplink>(one: T): T => ({ ...one, payload: Buffer.from(one.payload) })
  const { overdue } = state.rhythm
  return {
    ...state,
    waiting: state.waiting.map(revive),
    rhythm: { ...state.rhythm, overdue: overdue && revive(overdue) },
  }
}

export const saveBacklog = (store: Store, device: string, state: Backlog): void =>
  void store.run('INSERT OR REPLACE INTO backlogs VALUES (?, ?)', device, JSON.stringify(state))

/** Adds an uplink to the report. @param since the time of the device's last reading before it */
export function countLate(state: Backlog, { kind, uplink }: Dated, since: number): void {
  if (kind === 'live') return
  const to = uplink.reception?.serverAt ?? uplink.at
  const from = kind === 'late' ? uplink.at : Math.min(since || to, uplink.at)
  const known =
    state.report && to - state.report.to < ALARM_SECONDS ? state.report : { from, to, late: 0, undatable: 0 }
  state.report = { ...known, from: Math.min(known.from, from), to, [kind]: known[kind] + 1 }
}

/** Raises or clears the alarm by what is stored, so that it outlasts a restart. @param now time of the device's last reading */
export function reportBacklog(store: Store, device: string, now: number): void {
  const { report, waiting, rhythm } = loadBacklog(store, device)
  const parts: string[] = []
  if (report && now - report.to < ALARM_SECONDS) {
    const { from, to, late, undatable } = report
    parts.push(`uplinks of "${device}" from ${formatUtcSeconds(from)} to ${formatUtcSeconds(to)} came late`)
    if (late > 0) parts.push(`${late} got their true times, and count for their own days`)
    if (undatable > 0)
      parts.push(`${undatable} were left out, so the days of that time are missing unless a counter shows their rain`)
  }
  if (waiting.length > 0)
    parts.push(`an uplink of "${device}" waits for the next, since its radio gateway's time is not the server's`)
  if (rhythm.overdue) parts.push(`an uplink of "${device}" waits for the next, since it came later than it was due`)
  if (parts.length === 0) clearAlarm('uplink-backlog', device)
  else raiseAlarm({ code: 'uplink-backlog', subject: device, message: parts.join('; ') })
}
