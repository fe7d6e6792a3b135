import { MAX_READINGS } from '@nexus/evidence/stations/signed/batch'
import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms'
import type { Clock } from '@nexus/runtime/clock'
import type { Lifecycle } from '@nexus/runtime/lifecycle'
import type { Log } from '@nexus/runtime/log'
import type { LoopOptions } from '@nexus/runtime/loop'
import { httpTransport } from '@nexus/runtime/transport'
import { follow } from '../../../edge-bridge/src/agree.ts'
import type { BridgeConfig } from '../../../edge-bridge/src/config.ts'
import type { OwnClock } from '../../../edge-bridge/src/own-clock.ts'
import type { Receiver } from '../../../edge-bridge/src/receive.ts'
import { type SendStep, sendWaiting } from '../../../edge-bridge/src/send.ts'
import { afterPause, MAX_HOURS_UNSENT, reportDrift } from '../../../edge-bridge/src/sending.ts'
import type { Spool } from '../../../edge-bridge/src/spool.ts'
import type { Tail } from '../../../edge-bridge/src/tail.ts'

export { MAX_DRIFT_SECONDS } from '../../../edge-bridge/src/sending.ts'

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
