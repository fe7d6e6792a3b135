import type { Reading } from '@nexus/evidence/stations/signed/reading'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Uplink } from './uplink.ts'

export const lossesMigration = `CREATE TABLE last_uplinks (
  device TEXT PRIMARY KEY, session TEXT, counter INTEGER, at INTEGER,
  port INTEGER, -- on which the last amount came
  lackingAt INTEGER, -- an uplink on that port had no amount, and none has come since
  refusedSession TEXT, refusedCounter INTEGER, -- the first amount that was refused since
  gapFirst INTEGER, gapLast INTEGER -- the last counters of this session that were marked as lost
) STRICT;
CREATE TABLE losses (device TEXT PRIMARY KEY, at INTEGER NOT NULL, cause TEXT NOT NULL) STRICT`

/** A pause so many times as long as usual has lost an amount, as an index sees it. */
const OVERDUE = 1.5
const USUAL_OF_PAUSES = 9
/** A lower counter that is older by up to so much is a delayed frame, and no restart. */
const MAX_DELAY_SECONDS = 3_600
/** So that the next uplink does not end the alarm before anybody has seen it. */
const ALARM_SECONDS = DAY

const NOTHING = {
  session: null,
  counter: null,
  at: null,
  port: null,
  lackingAt: null,
  refusedSession: null,
  refusedCounter: null,
  gapFirst: null,
  gapLast: null,
}
type Last = { [Column in keyof typeof NOTHING]: (Column extends 'session' | 'refusedSession' ? string : number) | null }

export interface Loss {
  /** When the first and the last lost amount were probably sent, in unix seconds. */
  times: [first: number, last: number]
  cause: string
}

/** What is known of the amounts of a device when an uplink comes. */
interface Amounts {
  isInUplink: boolean
  /** Its last readings of rain, the newest first. */
  recent: readonly Reading[]
  everySeconds: number | undefined
}

const lastOf = (store: Store, device: string): Last =>
  store.get<Last>('SELECT * FROM last_uplinks WHERE device = ?', device) ?? NOTHING

function save(store: Store, device: string, last: Last): void {
  const { session, counter, at, port, lackingAt, refusedSession, refusedCounter, gapFirst, gapLast } = last
  const row = [session, counter, at, port, lackingAt, refusedSession, refusedCounter, gapFirst, gapLast]
  store.run('INSERT OR REPLACE INTO last_uplinks VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)', device, ...row)
}

/** The time of a refused amount cannot be signed, so the next uplink marks its loss. */
export function rememberRefused(store: Store, device: string, { session, counter }: Uplink): void {
  const last = lastOf(store, device)
  const isMarked = counter >= (last.gapFirst ?? Infinity) && counter <= (last.gapLast ?? -1)
  if (last.refusedCounter !== null || (session === last.session && isMarked)) return
  save(store, device, { ...last, refusedSession: session, refusedCounter: counter })
}

/** Follows the uplinks of a device on all ports, since they share one counter. @returns what was lost before this one */
export function followUplink(store: Store, device: string, uplink: Uplink, amounts: Amounts): Loss | undefined {
  const { session, counter, at, port } = uplink
  const last = lastOf(store, device)
  const skipped = session === last.session ? counter - (last.counter ?? counter) - 1 : 0
  const delay = (last.at ?? at) - at
  if (skipped < 0 && delay > 0 && delay <= MAX_DELAY_SECONDS) return undefined
  const isLacking = !amounts.isInUplink && port === last.port && uplink.payload.length > 0
  const isGap = skipped > 0 && amounts.everySeconds === undefined
  const kept = session === last.session && skipped >= -1 ? last : NOTHING
  save(store, device, {
    ...NOTHING,
    session,
    counter,
    at,
    port: amounts.isInUplink ? port : last.port,
    lackingAt: isLacking ? at : amounts.isInUplink ? null : last.lackingAt,
    gapFirst: isGap ? counter - skipped : kept.gapFirst,
    gapLast: isGap ? counter - 1 : kept.gapLast,
  })
  const [newest] = amounts.recent
  if (!newest) return undefined // no day has begun that could look dry
  const from = Math.min(last.at ?? newest.at, at)
  if (isGap) return { times: between(from, at, skipped), cause: gapText(counter - skipped, counter - 1) }
  const isRetried = session === last.refusedSession && counter === last.refusedCounter
  if (last.refusedCounter !== null && !isRetried)
    return {
      times: between(from, at, 1),
      cause: 'an uplink was refused for its time. Check the clocks of the radio gateway and the network server',
    }
  if (amounts.everySeconds !== undefined)
    return overdue(newest.at, at, amounts.everySeconds, 'no amount came in time. Check the radio link and the decoder')
  if (isLacking && (uplink.decoded ?? null) === null)
    return { times: [at, at], cause: 'the decoder gave nothing for an uplink. Correct the decoder' }
  if (last.lackingAt === null) return undefined
  // Other messages may share the port. They come between amounts, and a renamed field comes instead of one.
  const cause = 'uplinks came without the amount. Correct the decoder, or "field" in bridge.json'
  const usual = usualPause(amounts.recent)
  return usual ? overdue(newest.at, at, usual, cause) : { times: [last.lackingAt, last.lackingAt], cause }
}

const gapText = (first: number, last: number): string =>
  `${first === last ? `frame ${first}` : `frames ${first} to ${last}`} did not arrive in time. Check the radio link, and that the network forwards all ports`

function between(from: number, to: number, count: number): Loss['times'] {
  const step = (to - from) / (count + 1)
  return [Math.round(from + step), Math.round(to - step)]
}

function overdue(from: number, to: number, pause: number, cause: string): Loss | undefined {
  if (to - from <= OVERDUE * pause) return undefined
  return { times: [from + pause, from + (Math.round((to - from) / pause) - 1) * pause], cause }
}

/** The middle one of the last pauses between amounts. */
function usualPause(recent: readonly Reading[]): number | undefined {
  const times = recent.flatMap(({ at, value }) => (value === null ? [] : [at])).slice(0, USUAL_OF_PAUSES + 1)
  const pauses = times.slice(1).map((at, i) => (times[i] ?? at) - at)
  return pauses.sort((a, b) => a - b)[Math.floor((pauses.length - 1) / 2)]
}

export const rememberLoss = (store: Store, device: string, at: number, cause: string): void =>
  void store.run('INSERT OR REPLACE INTO losses VALUES (?, ?, ?)', device, at, cause)

/** Raises or clears the alarm by what is stored, so that it outlasts a restart. @param now time of the device's last reading */
export function reportLoss(store: Store, device: string, now: number): void {
  const loss = store.get<{ at: number; cause: string }>('SELECT at, cause FROM losses WHERE device = ?', device)
  if (!loss || now - loss.at >= ALARM_SECONDS) return void clearAlarm('lost-rain', device)
  const message = `an amount of rain of "${device}" is lost at about ${formatUtcSeconds(loss.at)}, so that day counts as missing: ${loss.cause}`
  raiseAlarm({ code: 'lost-rain', subject: device, message })
}
