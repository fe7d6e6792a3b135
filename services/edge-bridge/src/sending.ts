import { MAX_READINGS } from '@nexus/evidence/stations/signed/batch'
import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms'
import type { Clock } from '@nexus/runtime/clock'
import type { Lifecycle } from '@nexus/runtime/lifecycle'
import type { Log } from '@nexus/runtime/log'
import type { LoopOptions } from '@nexus/runtime/loop'
import { httpTransport } from '@nexus/runtime/transport'
import { follow } from './agree.ts'
import type { BridgeConfig } from './config.ts'
import type { OwnClock } from './own-clock.ts'
import type { Receiver } from './receive.ts'
import { type SendStep, sendWaiting } from './send.ts'
import type { Spool } from './spool.ts'
import type { Tail } from './tail.ts'

interface Deps {
  config: BridgeConfig
  receiver: NonNullable<BridgeConfig['receiver']>
  spool: Spool
  tail: Tail
  time: OwnClock
  clock: Clock
  log: Log
  life: Lifecycle
  repeat: (name: string, idleMs: number, step: LoopOptions['step']) => { wake: () => void }
  take: Receiver
  ownKey: Hex
  onStep: (step: SendStep) => void
}

/** The times of readings are wrong by as much. */
export const MAX_DRIFT_SECONDS = 60
export const MAX_HOURS_UNSENT = 3

/** Sends what waits to one address, again and again. A bridge uses `startUplinks`. @returns what tells it that there is more */
export function startSending(deps: Deps, onDrift: (behindSeconds: number) => void): () => void {
  const { config, receiver, spool, tail, time, clock, log, life, repeat, take, ownKey, onStep } = deps
  const transport = httpTransport(config.tls)
  life.add('transport', () => transport.close())
  const keys = new Map(config.devices.map(({ id, key }) => [id, key ?? ownKey]))
  const boards = config.devices.filter(({ key }) => key).map(({ id }) => id)
  const own = { tail, time, keyOf: (id: Hex) => keys.get(id), isOurs: (id: Hex) => keys.get(id) === ownKey }
  const sending = { spool, transport, clock, log, receiver, onStep, own, pace: { readings: MAX_READINGS } }
  const watched = withAlarm(clock, receiver.url)
  let hasFollowed = false
  const loop = repeat('send', Math.max(config.sendMs, config.collectMs), async signal => {
    const behind = await watched(async () => {
      if (!hasFollowed) await follow(sending, boards, take.takeBatch)
      hasFollowed = true
      return sendWaiting(sending, signal)
    })
    if (behind !== undefined) {
      onDrift(behind)
      reportDrift(behind)
    }
    return undefined
  })
  return afterPause(clock, life, config.collectMs, loop.wake)
}

/** Calls `then` when nothing more has come for a while. */
export function afterPause(clock: Clock, life: Lifecycle, pauseMs: number, then: () => void): () => void {
  const stopping = new AbortController()
  life.add('pause', () => stopping.abort())
  let last = 0
  let isWaiting = false
  const wait = async () => {
    isWaiting = true
    for (let left = pauseMs; left > 0 && !stopping.signal.aborted; left = last + pauseMs - clock.nowMs())
      await clock.sleep(left, stopping.signal)
    isWaiting = false
    if (!stopping.signal.aborted) then()
  }
  return () => {
    last = clock.nowMs()
    if (!isWaiting) void wait()
  }
}

/** No network for a while is usual. After some hours, somebody should hear why, such as an expired certificate. */
function withAlarm(clock: Clock, url: string) {
  let lastMs = clock.nowMs()
  return async <T>(work: () => Promise<T>): Promise<T> => {
    try {
      const result = await work()
      lastMs = clock.nowMs()
      clearAlarm('not-sent', url)
      return result
    } catch (error) {
      const hours = Math.floor((clock.nowMs() - lastMs) / 3_600_000)
      const message = `no reading has reached ${url} for ${hours} h: ${(error as Error).message}`
      if (hours >= MAX_HOURS_UNSENT) raiseAlarm({ code: 'not-sent', subject: url, message })
      throw error
    }
  }
}

/** @param name of the receiver, if there are several */
export function reportDrift(behind: number, name?: string): void {
  const subject = name ? `bridge ${name}` : 'bridge'
  if (Math.abs(behind) <= MAX_DRIFT_SECONDS) return void clearAlarm('clock', subject)
  const theirs = name ? `that of "${name}"` : "the receiver's"
  const message = `the clock is ${Math.abs(behind)} s ${behind > 0 ? 'behind' : 'ahead of'} ${theirs}: set it`
  raiseAlarm({ code: 'clock', subject, message })
}
