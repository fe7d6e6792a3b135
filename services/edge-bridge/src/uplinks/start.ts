import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { HOUR_MS } from '@nexus/kit/time'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import { httpTransport } from '@nexus/runtime/http/transport'
import type { Lifecycle } from '@nexus/runtime/service/lifecycle'
import type { LoopOptions } from '@nexus/runtime/service/loop'
import type { Metrics } from '@nexus/runtime/service/metrics'
import type { BridgeConfig } from '../config.ts'
import type { OwnClock } from '../own-clock.ts'
import { afterPause, MAX_HOURS_UNSENT, reportDrift } from '../sending.ts'
import type { Tail } from '../tail.ts'
import { isStick, nameOf, type ReceiverConfig, receiversOf } from './config.ts'
import { openCursors } from './cursors.ts'
import { openHistory } from './history.ts'
import { createUplink, type ReceiverState, type Uplink, type UplinkDeps } from './uplink.ts'

type Parts = 'store' | 'spool' | 'key' | 'clock' | 'elapsedMs' | 'log' | 'takeBatch' | 'onStep'

export interface UplinksDeps extends Pick<UplinkDeps, Parts> {
  config: Pick<BridgeConfig, 'devices' | 'receiver' | 'receivers' | 'sendMs' | 'collectMs' | 'tls'>
  tail: Tail
  time: OwnClock
}

interface Running {
  life: Lifecycle
  metrics: Metrics
  repeat: (name: string, idleMs: number, step: LoopOptions['step']) => { wake: () => void }
  onDrift: (behindSeconds: number) => void
}

export interface Uplinks {
  /** Tells them that there is more. */
  wake(): void
  states(): ReceiverState[]
  /** The readings that the slowest required receiver has not acknowledged. */
  waiting(): number
}

/** For a receiver that only sticks reach. */
const MAX_HOURS_UNCARRIED = 45 * 24
const ROUNDS_OF_REST = 30
const CONFIRM_MS = 3_000
/** A receiver whose answers never agree must not use up a metered line. */
const MAX_CONFIRMATIONS = 5

/** One uplink for each receiver, in the order of the configuration. Nothing runs until its `send` is called. */
export function createUplinks(deps: UplinksDeps & Pick<UplinkDeps, 'transport' | 'onAcknowledged'>): Uplink[] {
  const { config, store, spool, tail, time, elapsedMs } = deps
  const receivers = receiversOf(config)
  const ownKey = publicKeyOf(deps.key)
  const keys = new Map(config.devices.map(({ id, key }) => [id, key ?? ownKey]))
  const own = { tail, time, keyOf: (id: Hex) => keys.get(id), isOurs: (id: Hex) => keys.get(id) === ownKey }
  const shared = { ...deps, receivers, own, cursors: openCursors(store, spool, receivers) }
  const history = openHistory(shared)
  const boards = config.devices.filter(({ key }) => key).map(({ id }) => id)
  const restMs = ROUNDS_OF_REST * config.sendMs
  // Two contacts in a row must agree on the time, so the first receiver that answers is the only one that tells it.
  let teller = { index: receivers.length, atMs: 0 }
  const timeFrom = (index: number): OwnClock => ({
    ...time,
    compare(theirMs) {
      if (index > teller.index && elapsedMs() - teller.atMs < 3 * roundMs(config)) return time.isKnown()
      teller = { index, atMs: elapsedMs() }
      return time.compare(theirMs)
    },
  })
  return receivers.map((receiver, i) =>
    createUplink({ ...shared, own: { ...own, time: timeFrom(i) }, history, boards, restMs }, receiver),
  )
}

const roundMs = ({ sendMs, collectMs }: UplinksDeps['config']) => Math.max(sendMs, collectMs)

/** Sends to each receiver in a loop of its own, so that one that hangs holds up no other. */
export function startUplinks(deps: UplinksDeps, { life, metrics, repeat, onDrift }: Running): Uplinks {
  const { config, clock, elapsedMs } = deps
  const receivers = receiversOf(config)
  const transport = httpTransport(config.tls)
  life.add('transport', () => transport.close())
  const labels = ['receiver', 'path'] as const
  const acknowledged = metrics.counter('path_readings_total', 'Readings acknowledged by way of a path.', labels)
  const isUp = metrics.gauge('path_up', '1 if the path worked when it was last needed, 0 if not.', labels)
  const behind = metrics.gauge('receiver_waiting_readings', 'Readings that a receiver has not acknowledged.', [
    'receiver',
  ])
  const onAcknowledged = (receiver: string, path: string, count: number) => acknowledged.inc({ receiver, path }, count)
  const uplinks = createUplinks({ ...deps, transport, onAcknowledged })
  const states = () => uplinks.map(uplink => uplink.state())
  const measure = ({ name: receiver, waiting, paths }: ReceiverState) => {
    behind.set({ receiver }, waiting)
    for (const { path, state } of paths) {
      isUp.set({ receiver, path }, state === 'unused' ? Number.NaN : Number(state === 'up'))
      onAcknowledged(receiver, path, 0)
    }
  }
  /** Required receivers that no network reaches. */
  const cutOff = new Set<string>()
  const isNeeded = ({ isStandby }: ReceiverConfig) =>
    !isStandby || states().some(({ name, waiting }) => cutOff.has(name) && waiting > 0)

  const loops = receivers.flatMap((receiver, i) => {
    const uplink = uplinks[i]
    if (!uplink) return []
    const watch = watchSilence(receiver, elapsedMs)
    let confirmations = 0
    measure(uplink.state())
    return repeat(`send to ${receiver.name}`, roundMs(config), async signal => {
      const { waiting } = uplink.state()
      const pass = isNeeded(receiver) ? await uplink.send(signal) : await uplink.collect().then(() => undefined)
      const state = uplink.state()
      measure(state)
      if (!receiver.isStandby) {
        const failure = receiver.paths.every(isStick) ? 'no stick has brought an acknowledgement' : pass?.failure
        if (failure) cutOff.add(receiver.name)
        else cutOff.delete(receiver.name)
        watch(state.waiting > 0 && state.waiting >= waiting ? failure : undefined)
      }
      if (pass?.aheadSeconds !== undefined) {
        onDrift(pass.aheadSeconds)
        reportDrift(pass.aheadSeconds, receivers.length > 1 ? receiver.name : undefined)
      }
      if (pass?.hasMore) return 0
      // a second contact must confirm the time that the first has told
      const isHalfway = pass?.aheadSeconds !== undefined && !deps.time.isKnown() && ++confirmations <= MAX_CONFIRMATIONS
      return isHalfway ? Math.min(CONFIRM_MS, roundMs(config)) : undefined
    })
  })
  return {
    wake: afterPause(clock, life, config.collectMs, () => {
      for (const loop of loops) loop.wake()
    }),
    states,
    waiting: () => Math.max(0, ...states().map(({ isStandby, waiting }) => (isStandby ? 0 : waiting))),
  }
}

/** No network for a while is usual. After some hours, somebody should hear why, such as an expired certificate. */
function watchSilence({ paths }: ReceiverConfig, elapsedMs: () => number): (failure: string | undefined) => void {
  const subject = paths.map(nameOf).join(' or ')
  const maxHours = paths.every(isStick) ? MAX_HOURS_UNCARRIED : MAX_HOURS_UNSENT
  let lastMs = elapsedMs()
  return failure => {
    if (failure === undefined) {
      lastMs = elapsedMs()
      return void clearAlarm('not-sent', subject)
    }
    const hours = Math.floor((elapsedMs() - lastMs) / HOUR_MS)
    const message = `no reading has reached ${subject} for ${hours} h: ${failure}`
    if (hours >= maxHours) raiseAlarm({ code: 'not-sent', subject, message })
  }
}
