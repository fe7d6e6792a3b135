/**
 * Finds the true time of an uplink whose radio gateway and network server disagree. Either the radio's clock is wrong, or the radio has kept
 * the uplink while its line was down. One uplink cannot tell, so it waits for the next: a wrong clock keeps its offset, and a backlog's shrinks.
 */
import { FIRST_NETWORKS, MAX_DRIFT_SECONDS, MAX_LATE_SECONDS, type Reception, type Uplink } from './uplink.ts'

export type TimedUplink = Uplink & { reception: Reception }

/** What a device's earlier uplinks have shown. */
export interface Dating {
  /** By how many seconds the clock of each radio gateway is behind, the last heard first. */
  offsets: [radio: string, seconds: number][]
  /** The last uplink that got a time, and the seconds for each frame before it. */
  last?: Pick<Uplink, 'at' | 'counter' | 'session' | 'reception'> & { pause?: number | undefined }
  /** They wait for a later uplink. */
  waiting: TimedUplink[]
  /** A backlog is coming in, and its radio gateway's clock is known or not. */
  backlog?: 'datable' | 'undatable' | undefined
}

/** `late` and `live` uplinks have their true time. That of an `undatable` one is unknown. */
export interface Dated {
  kind: 'live' | 'late' | 'undatable'
  uplink: Uplink
}

const MAX_RADIOS = 16
const MAX_WAITING = 50
/** A pause so many times as long as the one before is a silence, as before each backlog. */
const SILENCE = 1.5
const DEFAULT_PAUSE = 600

const offsetOf = ({ radioAt, serverAt }: Reception): number => serverAt - radioAt
const isSmall = (seconds: number): boolean => Math.abs(seconds) <= MAX_DRIFT_SECONDS
const knownOffset = ({ offsets }: Dating, { radio }: Reception): number =>
  offsets.find(([id]) => id === radio)?.[1] ?? 0
/** When the radio gateway heard it, if its clock is as before. */
const heardAt = (state: Dating, reception: Reception): number => reception.radioAt + knownOffset(state, reception)

function canBeLate(state: Dating, reception: Reception): boolean {
  const at = heardAt(state, reception)
  const delay = reception.serverAt - at
  return at >= FIRST_NETWORKS && delay > MAX_DRIFT_SECONDS && delay <= MAX_LATE_SECONDS
}

/** Whether two uplinks reached the server much faster than they were heard. */
function isBurst({ last }: Dating, first: Reception, next: Reception): boolean {
  const usual = Math.max(last?.pause ?? DEFAULT_PAUSE, 2 * MAX_DRIFT_SECONDS)
  return 2 * (next.serverAt - first.serverAt) < Math.min(Math.abs(next.radioAt - first.radioAt), usual)
}

/** When the device has sent this frame, if it keeps its rhythm. */
const expectedAt = ({ last }: Dating, { counter, session }: Uplink): number =>
  last?.pause && last.session === session ? last.at + (counter - last.counter) * last.pause : Number.NaN

/** More frames are missing than fit into the radio's time: it was off, and its clock stood still. */
function hasStoodStill(state: Dating, uplink: TimedUplink): boolean {
  const { counter = Infinity, pause = 0 } = state.last ?? {}
  return uplink.counter > counter + 1 && heardAt(state, uplink.reception) < expectedAt(state, uplink) - pause / 2
}

function accept(state: Dating, kind: 'live' | 'late', uplink: Uplink): Dated {
  const { last } = state
  const { at, counter, session, reception } = uplink
  const frames = last?.session === session ? counter - last.counter : 0
  const pause = last && frames > 0 && at > last.at ? (at - last.at) / frames : last?.pause
  if (at >= FIRST_NETWORKS) state.last = { at, counter, session, reception, pause }
  state.backlog = kind === 'late' ? 'datable' : undefined
  if (kind === 'live' && reception) {
    const offset = offsetOf(reception)
    const others = state.offsets.filter(([radio]) => radio !== reception.radio)
    state.offsets = isSmall(offset) ? others : [[reception.radio, offset], ...others.slice(0, MAX_RADIOS - 1)]
  }
  return { kind, uplink }
}

function settle(state: Dating, kind: Dated['kind'], uplink: TimedUplink): Dated {
  if (kind === 'live') return accept(state, kind, uplink)
  if (kind === 'late' && !hasStoodStill(state, uplink))
    return accept(state, kind, { ...uplink, at: heardAt(state, uplink.reception) })
  state.backlog = 'undatable'
  return { kind: 'undatable', uplink }
}

/** What the next uplink shows about the first that waits. Undefined: nothing yet. */
function judge(state: Dating, first: TimedUplink, next: Uplink): Dated['kind'] | undefined {
  if (next.session === first.session && next.counter === first.counter && next.payload.equals(first.payload))
    return undefined
  const [earlier, later] = [first.reception, next.reception]
  const isUndatable = state.backlog === 'undatable'
  if (later?.radio === earlier.radio) {
    const change = offsetOf(later) - offsetOf(earlier)
    if (isSmall(change)) return later.serverAt - earlier.serverAt > 2 * MAX_DRIFT_SECONDS ? 'live' : undefined
    const isFast = isBurst(state, earlier, later)
    if (!isUndatable && canBeLate(state, earlier) && canBeLate(state, later) && (change < 0 || isFast)) return 'late'
    if (isFast && !canBeLate(state, earlier)) return 'undatable'
  }
  if (isUndatable) return 'undatable'
  if (!canBeLate(state, earlier)) return 'live'
  // A single late uplink looks like a clock that was wrong once. Only the device's rhythm can tell.
  const expected = expectedAt(state, first)
  if (isSmall(heardAt(state, earlier) - expected)) return 'late'
  return isSmall(earlier.serverAt - expected) ? 'live' : 'undatable'
}

/** Undefined if only a later uplink can tell. @param lastAt of the device's last reading, or 0 */
function classify(state: Dating, uplink: TimedUplink, lastAt: number): Dated['kind'] | undefined {
  const { last, backlog } = state
  const { reception } = uplink
  const offset = offsetOf(reception)
  if (isSmall(offset - knownOffset(state, reception)) || (isSmall(offset) && backlog !== 'datable')) return 'live'
  const before = last?.reception
  const goesOn =
    before?.radio === reception.radio &&
    (isBurst(state, before, reception) || offsetOf(before) - offset > MAX_DRIFT_SECONDS)
  if (backlog === 'datable' && goesOn && canBeLate(state, reception)) return 'late'
  const isOldFrame = last?.session === uplink.session && uplink.counter <= last.counter
  const isInOrder = isOldFrame || heardAt(state, reception) >= (last?.at ?? lastAt)
  const since = last?.at ?? lastAt
  const isAfterSilence = since > 0 && reception.serverAt - since > SILENCE * (last?.pause ?? DEFAULT_PAUSE)
  return backlog || isAfterSilence || (canBeLate(state, reception) && isInOrder) ? undefined : 'live'
}

/**
 * Dates an uplink, and those that have waited for it. It changes the state.
 * @param lastAt of the device's last reading, or 0
 * @returns them in their order, without those that wait
 */
export function dateUplink(state: Dating, uplink: Uplink, lastAt: number): Dated[] {
  const { reception } = uplink
  const [first] = state.waiting
  const verdict = first && judge(state, first, uplink)
  if (first && !verdict && reception && state.waiting.length < MAX_WAITING) {
    state.waiting.push({ ...uplink, reception })
    return []
  }
  const dated = state.waiting.splice(0).map(one => settle(state, verdict ?? 'undatable', one))
  if (!reception) return [...dated, accept(state, 'live', uplink)]
  const timed = { ...uplink, reception }
  const kind = classify(state, timed, lastAt)
  if (kind) return [...dated, settle(state, kind, timed)]
  state.waiting.push(timed)
  return dated
}
