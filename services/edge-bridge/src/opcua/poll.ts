import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { OwnClock } from '../own-clock.ts'
import type { Receiver } from '../receive.ts'
import type { Spool } from '../spool.ts'
import type { ReportLink } from '../state/links.ts'
import type { Refuse } from '../state/refusals.ts'
import type { OpcuaConfig, OpcuaNode } from './config.ts'
import { problemOf, withOpcua } from './connection.ts'
import { followHistory, intervalOf, type Outage, type Point } from './history.ts'
import { openIdentity } from './identity.ts'
import { loadLibrary } from './library.ts'
import { clockProblem, refusalsOf } from './nodes.ts'
import type { Session } from './session.ts'
import { liveReadingOf } from './value.ts'

export interface OpcuaDeps {
  takeMeasured: Receiver['takeMeasured']
  time: Pick<OwnClock, 'read' | 'isKnown'>
  store: Pick<Store, 'atomically'>
  spool: Pick<Spool, 'headOf' | 'readingsOf'>
  devices: readonly { name: string; id: Hex }[]
  connect: Connect
  onStored: () => void
  refuse?: Refuse
  reportLink?: ReportLink
}

export type Connect = (work: (session: Session) => Promise<void>, signal?: AbortSignal) => Promise<void>

/** @param folder of the gateway, which has its key */
export const connectTo =
  (config: OpcuaConfig, folder: string): Connect =>
  async (work, signal) => {
    const library = await loadLibrary(signal)
    await withOpcua({ library, identity: await openIdentity(library, folder), signal }, config, work)
  }

const RETRY_MS = 60_000
const FETCH_AGAIN_MS = 600_000
/** So long a gateway waits for its receiver to tell the time, if the server has another one. */
const WAIT_FOR_TIME_MS = 3_600_000
const MAX_OUTAGE_SECONDS = 400 * DAY
const INTERVALS_A_STEP = 500
/** A history that always fails must not stop the live readings for ever. */
const MAX_HISTORY_ATTEMPTS = 10

/**
 * Reads nodes when they are due: at the first call, and then at full intervals. Nothing is signed while the server is out of reach, so that its
 * history can fill the gap. The signed readings themselves say where to go on: no interval counts twice, whenever the gateway stops.
 * @returns a function that reads what is due at this time, and says in how many milliseconds there is more
 */
export function createOpcuaPoll(deps: OpcuaDeps, config: OpcuaConfig) {
  const { spool, store, time, takeMeasured, onStored } = deps
  const subject = config.endpoint
  const ids = new Map(deps.devices.map(({ name, id }) => [name, id]))
  const idOf = (device: string) => ids.get(device) ?? '0x'
  const nameOf = ({ device, metric }: OpcuaNode) => `${device} ${metric}`
  const polled = new Map<OpcuaNode, number>()
  const gapsTold = new Map<OpcuaNode, number>()
  let waitedMs = 0
  let historyAttempts = 0

  const lastOf = ({ device, metric }: OpcuaNode): Point | undefined =>
    spool.readingsOf(idOf(device), metric, { from: 0, to: 2 ** 40, top: 1, skip: 0, newestFirst: true })[0]

  const reportGap = ({ node, last, until }: Outage, why: string) => {
    gapsTold.set(node, until)
    const when = `from ${formatUtcSeconds(last.at)} to ${formatUtcSeconds(until)}`
    const message = `readings of ${nameOf(node)} ${when} are missing: ${why}`
    raiseAlarm({ code: 'opcua-history', subject: nameOf(node), message })
  }

  const reportNode = (node: OpcuaNode, problem: string | undefined) => {
    if (problem === undefined) return void clearAlarm('opcua-node', nameOf(node))
    deps.refuse?.(node.device, `${node.metric}: ${problem}`)
    const message = `${node.node} gives no ${node.metric} for ${node.device}: ${problem}`
    raiseAlarm({ code: 'opcua-node', subject: nameOf(node), message })
  }

  /** The nodes of one device go on together: its readings must be in the order of their times. */
  const fill = async (session: Session, device: string, outages: readonly Outage[]) => {
    const open = new Map(outages.map(outage => [outage, { next: followHistory(session, outage), count: 0 }]))
    const end = Math.max(...outages.map(({ until }) => until))
    const step = INTERVALS_A_STEP * Math.min(...outages.map(({ node }) => node.everySeconds))
    const problems = new Map<Outage, string>()
    let to = Math.max(end - MAX_OUTAGE_SECONDS, Math.min(...outages.map(({ last }) => last.at)))
    while (to < end && open.size > 0) {
      to += step
      const found: (Point & { outage: Outage })[] = []
      for (const [outage, { next }] of open) {
        const points = await next(to)
        if (typeof points !== 'string') found.push(...points.map(point => ({ ...point, outage })))
        else if (open.delete(outage)) problems.set(outage, `the server gives no history (${points})`)
      }
      const head = spool.headOf(idOf(device))
      for (const { at, outage } of found)
        if (at < head.at) problems.set(outage, 'the device has later readings: give this node a device of its own')
      const usable = found.filter(({ at }) => at >= head.at).sort((a, b) => a.at - b.at)
      store.atomically(() => {
        for (const [at, points] of Map.groupBy(usable, point => point.at)) {
          const values = points.map(({ outage, value, isCode }) => ({ metric: outage.node.metric, value, isCode }))
          takeMeasured(device, values, { at, clock: null })
        }
      })
      for (const { outage, value } of usable) {
        const state = open.get(outage)
        if (state && value !== null) state.count++
      }
      if (usable.length === 0) continue
      historyAttempts = 0
      onStored()
    }
    for (const outage of outages) {
      const { node, last, until } = outage
      const wanted = (until - intervalOf(node, last.at)) / node.everySeconds - 1
      const lacking = wanted - (open.get(outage)?.count ?? 0)
      if (lacking > 0)
        reportGap(outage, problems.get(outage) ?? `the server's history has no good value for ${lacking} of ${wanted}`)
    }
  }

  /** @returns false if it is too early to sign anything */
  const catchUp = async (session: Session, nodes: readonly OpcuaNode[], now: number, asked: Times) => {
    const known = nodes.flatMap((node): Outage[] => {
      const last = node.history === 'none' ? undefined : lastOf(node)
      return last ? [{ node, last, until: intervalOf(node, now), startedAt: asked.startedAt }] : []
    })
    const wrongClock = clockProblem(asked.now, now)
    // after a power cut our own clock may be the wrong one, and a reading of now would close the gap for ever
    if (wrongClock && known.length > 0 && !time.isKnown() && waitedMs < WAIT_FOR_TIME_MS) {
      waitedMs += RETRY_MS
      const message = `${subject} is not read yet: ${wrongClock}. The gateway waits up to an hour for the time of its receiver`
      raiseAlarm({ code: 'opcua', subject, message })
      return false
    }
    const outages = known.filter(({ node, last, until }) => until - intervalOf(node, last.at) > node.everySeconds)
    if (wrongClock) for (const outage of outages) reportGap(outage, `${wrongClock}. Set both clocks`)
    else if (++historyAttempts > MAX_HISTORY_ATTEMPTS)
      for (const outage of outages) reportGap(outage, `the history failed ${MAX_HISTORY_ATTEMPTS} times in a row`)
    else for (const [device, some] of Map.groupBy(outages, ({ node }) => node.device)) await fill(session, device, some)
    historyAttempts = 0
    return true
  }

  const readLive = async (session: Session, nodes: readonly OpcuaNode[]) => {
    const { now: serverNow } = await session.times()
    const samples = await session.read(nodes.map(({ node }) => node))
    const now = time.read()
    const read = nodes.flatMap((node, i) => {
      const [sample, last] = [samples[i], lastOf(node)]
      if (!sample) return []
      const { value, isCode, problem } = liveReadingOf(sample, node, serverNow ?? now.at)
      reportNode(node, problem)
      if (now.at - (gapsTold.get(node) ?? 0) >= DAY) clearAlarm('opcua-history', nameOf(node))
      const isRepeated = last && intervalOf(node, last.at) === intervalOf(node, now.at)
      return isRepeated ? [] : [{ device: node.device, metric: node.metric, value, isCode }]
    })
    store.atomically(() => {
      for (const [device, values] of Map.groupBy(read, one => one.device)) takeMeasured(device, values, now)
    })
    onStored()
  }

  return async (nowMs: number, signal?: AbortSignal): Promise<number> => {
    const intervalNow = (node: OpcuaNode) => intervalOf(node, time.read().at)
    const due = config.nodes.filter(node => polled.get(node) !== intervalNow(node))
    const untilNext = () => {
      const { at } = time.read()
      const next = Math.min(...config.nodes.map(node => (polled.get(node) ?? intervalNow(node)) + node.everySeconds))
      return Math.max(1, (next - at) * 1_000 - (nowMs % 1_000))
    }
    if (due.length === 0) return untilNext()
    try {
      let isDone = false
      await deps.connect(async session => {
        const refused = await refusalsOf(session, due)
        for (const [node, why] of refused) reportNode(node, why)
        const nodes = due.filter(node => !refused.has(node))
        const times = await session.times()
        const { at } = time.read()
        if (!(await catchUp(session, nodes, at, times))) return
        // a long history takes time, and the intervals that have passed meanwhile come first
        if (nodes.some(node => intervalNow(node) - intervalOf(node, at) >= node.everySeconds))
          await catchUp(session, nodes, time.read().at, await session.times())
        await readLive(session, nodes)
        for (const node of due) polled.set(node, intervalNow(node))
        isDone = true
      }, signal)
      deps.reportLink?.(undefined)
      if (!isDone) return RETRY_MS
      clearAlarm('opcua', subject)
      return untilNext()
    } catch (error) {
      if (signal?.aborted) return RETRY_MS
      const { found, remedy } = problemOf(error)
      deps.reportLink?.(found)
      raiseAlarm({ code: 'opcua', subject, message: `${subject} gives no values: ${found}. ${remedy}`.trim() })
      if (error instanceof NexusError && error.code === 'not-fetched') return FETCH_AGAIN_MS
      return Math.min(RETRY_MS, ...due.map(({ everySeconds }) => everySeconds * 1_000))
    }
  }
}

type Times = Awaited<ReturnType<Session['times']>>
