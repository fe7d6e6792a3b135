/**
 * Checks the times of uplinks against the rhythm of their device, which its frame counter shows. That finds what the radio gateway's
 * times cannot: a backlog that has none, and one whose radio clock was shifted during the outage.
 */
import { DAY } from '@nexus/kit/time'
import type { Dated } from './dating.ts'
import { MAX_DRIFT_SECONDS, type Uplink } from './uplink.ts'

/** What the uplinks that got a time have shown. */
export interface Rhythm {
  /** `pause` has the seconds for each frame. `repeats` counts how often in a row it was as the one before. */
  last?: Pick<Uplink, 'at' | 'counter' | 'session'> & { pause?: number | undefined; repeats: number }
  /** It came later than its frame was due, and waits for the next. */
  overdue?: Uplink | undefined
  /** When the last uplink arrived, if it was left out. */
  droppedAt?: number | undefined
}

const MAX_JITTER_SECONDS = 30
/** Three even intervals make a rhythm. */
const STEADY_REPEATS = 2
/** A later time is a wrong one, which is refused at once. */
const MAX_OVERDUE_SECONDS = 365 * DAY
const MAX_OFF_SECONDS = 2 * MAX_DRIFT_SECONDS
/** Kept uplinks follow each other faster. A device that has begun to send each minute must not look like them. */
const MAX_BURST_SECONDS = 45

const arrivalOf = ({ at, reception }: Uplink): number => reception?.serverAt ?? at

/** By how many seconds an uplink's time is after that of its frame. Undefined if the device has no rhythm to tell. */
function delayOf({ last }: Rhythm, { at, counter, session }: Uplink): number | undefined {
  if (!last?.pause || last.repeats < STEADY_REPEATS) return undefined
  if (last.session !== session || counter <= last.counter) return undefined
  return at - last.at - (counter - last.counter) * last.pause
}

function isBurst({ last }: Rhythm, before: number | undefined, uplink: Uplink): boolean {
  const seconds = Math.min(MAX_BURST_SECONDS, (last?.pause ?? 0) / 2)
  return before !== undefined && Math.abs(arrivalOf(uplink) - before) < seconds
}

function keep(state: Rhythm, dated: Dated): Dated {
  const { last } = state
  const { at, counter, session } = dated.uplink
  const frames = last?.session === session ? counter - last.counter : undefined
  if (last && (frames === 0 || at <= last.at)) return dated // a repeat, or an old one
  const pause = last && frames && frames > 0 ? (at - last.at) / frames : undefined
  const isSteady = pause !== undefined && Math.abs(pause - (last?.pause ?? Infinity)) <= MAX_JITTER_SECONDS
  state.last = { at, counter, session, pause, repeats: last && isSteady ? last.repeats + 1 : 0 }
  state.droppedAt = undefined
  return dated
}

function drop(state: Rhythm, uplink: Uplink): Dated {
  state.droppedAt = arrivalOf(uplink)
  return { kind: 'undatable', uplink }
}

/** The overdue uplink was kept if others follow at once, or the next is on time again. Otherwise the device itself has paused. */
function judgeOverdue(state: Rhythm, overdue: Uplink, { kind, uplink }: Dated): Dated {
  const isOnTime = Math.abs(delayOf(state, uplink) ?? Infinity) <= MAX_OFF_SECONDS
  const wasKept = kind !== 'live' || isOnTime || uplink.at < overdue.at || isBurst(state, arrivalOf(overdue), uplink)
  return wasKept ? drop(state, overdue) : keep(state, { kind: 'live', uplink: overdue })
}

function check(state: Rhythm, dated: Dated): Dated[] {
  const { kind, uplink } = dated
  const delay = delayOf(state, uplink) ?? 0
  if (kind === 'undatable') return [drop(state, uplink)]
  if (kind === 'late') return [Math.abs(delay) > MAX_OFF_SECONDS ? drop(state, uplink) : keep(state, dated)]
  if (delay > MAX_OFF_SECONDS && isBurst(state, state.droppedAt, uplink)) return [drop(state, uplink)]
  const isOverdue = delay > Math.max(MAX_OFF_SECONDS, (state.last?.pause ?? 0) / 2)
  if (!isOverdue || delay > MAX_OVERDUE_SECONDS) return [keep(state, dated)]
  state.overdue = uplink
  return []
}

/**
 * Takes an uplink as `dateUplink` has dated it. It changes the state.
 * @returns it and the one that has waited for it, in their order, unless it waits itself
 */
export function checkRhythm(state: Rhythm, dated: Dated): Dated[] {
  const { overdue } = state
  if (!overdue) return check(state, dated)
  const { session, counter, payload } = dated.uplink
  if (session === overdue.session && counter === overdue.counter && payload.equals(overdue.payload)) return []
  if (dated.kind === 'live' && dated.uplink.at <= (state.last?.at ?? 0)) return [dated] // an old one tells nothing
  state.overdue = undefined
  return [judgeOverdue(state, overdue, dated), ...check(state, dated)]
}
