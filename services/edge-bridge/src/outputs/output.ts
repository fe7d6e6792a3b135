import type { Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Clock } from '@nexus/runtime/service/clock'
import type { ModbusTCPClient } from 'jsmodbus'
import { withModbus } from '../modbus/connection.ts'
import { inTurn, isReserved, releaseLine, reserveLine } from '../modbus/line.ts'
import type { ActKind, Acts } from './acts.ts'
import type { OutputConfig } from './config.ts'
import { countOrdersLeft, type OutputState, objectionTo } from './envelope.ts'
import { isReleaseSigned, type Order, orderId, type Release } from './order.ts'

export interface OutputDeps {
  acts: Acts
  clock: Clock
  /** Milliseconds of a clock that nobody can set: an output is never on for longer because the time was changed. */
  elapsedMs: () => number
  gateway: Hex
}

export interface Output {
  /** The same order again changes nothing. @throws NexusError with the code of the objection */
  take(order: Order): void
  /** @throws NexusError `forged`, `not-stopped` */
  release(release: Release): void
  /** Looks at the stop button and sets the output. @returns in how many milliseconds to do so again */
  step(): Promise<number>
  /** Switches off for good. */
  stop(): Promise<void>
}

const ACTIVE_MS = 250
const IDLE_MS = 1_000
/** The same refusal is recorded once in this time, so that nobody can fill the disk with them. */
const REPEATED_SECONDS = 60
/** A relay that cannot be switched off keeps the line for so many attempts. Then the polls get their turns again. */
const MAX_FAILURES = 3

export const stoppedText = (name: string): string =>
  `"${name}" is locked by its stop input, and obeys no order until somebody releases it`

/** INV-DEV-10. */
export function createOutput(
  { acts, clock, elapsedMs, gateway }: OutputDeps,
  config: OutputConfig,
): Output & { state(): OutputState } {
  const { name, modbus, keys, maxSeconds, maxTimesADay, until } = config
  const user = `output ${name}`
  let problem: string | undefined
  let failures = 0
  let hasInterrupted = false
  const now = () => Math.floor(clock.nowMs() / 1_000)
  let order: { id: Hex; seconds: number; endsAtMs?: number } | undefined
  let isOn = acts.last(name, 'on', 'off')?.act === 'on' // the gateway was killed meanwhile
  let isStopped = acts.last(name, 'stopped', 'released')?.act === 'stopped'
  const record = (act: ActKind, reason: string, id: Hex | null = order?.id ?? null) =>
    acts.add({ at: now(), output: name, act, orderId: id, reason })

  const set = async (client: ModbusTCPClient) => {
    const { response } = await client.readDiscreteInputs(config.stop.input, 1)
    const isPressed = (response.body.valuesAsArray[0] ? 1 : 0) === config.stop.pressed
    const current = order // another one may come while we wait for the device
    const isDue = current !== undefined && elapsedMs() < (current.endsAtMs ?? Number.POSITIVE_INFINITY)
    const shallBeOn = !isPressed && !isStopped && isDue
    await client.writeSingleCoil(config.coil, shallBeOn)
    if (isPressed && !isStopped) {
      isStopped = true // even if the disk is full
      record('stopped', 'the stop button was pressed')
    }
    if (shallBeOn && current.endsAtMs === undefined) {
      current.endsAtMs = elapsedMs() + current.seconds * 1_000
      isOn = true
      record('on', `for ${current.seconds} s`, current.id)
    } else if (!shallBeOn && (isOn || current)) {
      const reason = isStopped ? 'stopped' : current ? 'its time is over' : 'the gateway has restarted or failed'
      record('off', reason, current?.id ?? null)
      isOn = false
      if (order === current) order = undefined
    }
  }

  const reserve = () => {
    if (reserveLine(modbus, user)) hasInterrupted = true
  }
  const updateReservation = () => (order || (isOn && failures < MAX_FAILURES) ? reserve() : releaseLine(modbus, user))
  const reportStop = () =>
    isStopped
      ? raiseAlarm({ code: 'output-stopped', subject: name, message: stoppedText(name) })
      : clearAlarm('output-stopped', name)

  const refresh = async () => {
    const attempt = () => inTurn(modbus, signal => withModbus(modbus, set, signal), user)
    try {
      await attempt()
    } catch (error) {
      // The converter may still have been busy with the interrupted request.
      if (!hasInterrupted) throw error
      await attempt()
    } finally {
      hasInterrupted = false
    }
  }

  const refreshOrFail = async () => {
    try {
      await refresh()
      failures = 0
      problem = undefined
      clearAlarm('output', name)
    } catch (error) {
      if (isReserved(error)) return // another output is on
      const reason = (error as Error).message
      failures++
      problem = reason
      const failed = order
      order = undefined // any error means off, and nothing starts later by surprise
      raiseAlarm({ code: 'output', subject: name, message: `the output "${name}" cannot be switched: ${reason}` })
      if (failed) record('failed', reason, failed.id)
    }
  }

  const step = async (): Promise<number> => {
    updateReservation()
    try {
      await refreshOrFail()
    } finally {
      updateReservation()
      reportStop()
    }
    return order || isOn ? ACTIVE_MS : IDLE_MS
  }

  return {
    step,
    state: () => ({
      name,
      keys,
      maxSeconds,
      maxTimesADay,
      until,
      ordersLeft: countOrdersLeft(config, acts, now()),
      isStopped,
      now: now(),
      problem,
    }),
    take(wanted) {
      const id = orderId(wanted)
      const situation = { acts, gateway, now: now(), isStopped, isBusy: order !== undefined || isOn, problem }
      const objection = objectionTo(wanted, config, situation)
      if (objection?.code !== 'forged' && acts.wasAccepted(id)) return
      if (!objection) {
        record('accepted', JSON.stringify(wanted.reason), id)
        order = { id, seconds: wanted.seconds }
        reserve()
        return
      }
      const { code, reason } = objection
      const last = acts.last(name, 'refused')
      if (last?.reason !== reason || last.at <= now() - REPEATED_SECONDS) record('refused', reason, id)
      throw verificationError(code, `the order for "${name}" was refused: ${reason}`, { output: name })
    },
    release(release) {
      const stop = acts.last(name, 'stopped', 'released')
      if (!isReleaseSigned(release, gateway))
        throw verificationError('forged', 'the release is not signed with the key of this gateway', { output: name })
      if (!isStopped || release.stop !== stop?.hash)
        throw verificationError('not-stopped', `"${name}" is not stopped, or was stopped again`, { output: name })
      record('released', 'released at the gateway', null)
      isStopped = false
      reportStop()
    },
    async stop() {
      order = undefined
      reserve()
      await refreshOrFail().finally(() => releaseLine(modbus, user))
      clearAlarm('output-stopped', name)
    },
  }
}
