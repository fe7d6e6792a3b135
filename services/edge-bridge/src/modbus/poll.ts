import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms'
import type { Store } from '@nexus/runtime/sqlite'
import type { ModbusTCPClient } from 'jsmodbus'
import { type Converted, convertValue } from '../intake/convert.ts'
import { isCounter, measure } from '../intake/measure.ts'
import type { OwnClock } from '../own-clock.ts'
import type { Measured, Receiver } from '../receive.ts'
import type { ReportLink } from '../state/links.ts'
import type { Refuse } from '../state/refusals.ts'
import type { Totals } from '../totals.ts'
import type { ModbusConfig, ModbusRegister } from './config.ts'
import { explainRefusal, inTurn, isModbusRefusal, withModbus } from './connection.ts'
import { decodeNumber, registersOf } from './value.ts'

export interface PollDeps {
  takeMeasured: Receiver['takeMeasured']
  time: Pick<OwnClock, 'read'>
  store: Store
  totals: Totals
  onStored: () => void
  refuse?: Refuse
  reportLink?: ReportLink
}

/**
 * Reads registers when they are due: at the first call, and then at full intervals, such as each full ten minutes.
 * A value that cannot be read is stored as a reading without a value; the next amount of a counter contains what it missed.
 * @returns a function that reads what is due at this time, and says in how many milliseconds there is more
 */
export function createPoll(
  deps: PollDeps,
  config: ModbusConfig,
): (nowMs: number, signal?: AbortSignal) => Promise<number> {
  const groups = Map.groupBy(config.registers, ({ device, everySeconds }) => `${everySeconds} ${device}`)
  const dueAt = new Map<string, number>()
  return async (nowMs, signal) => {
    const due = [...groups].filter(([key]) => nowMs >= (dueAt.get(key) ?? 0))
    if (due.length > 0) {
      const registers = due.flatMap(([, group]) => group)
      const values = await inTurn(config, async () => (signal?.aborted ? undefined : readAll(deps, config, registers)))
      if (!values) return 1
      for (const [key, group] of due) {
        const [{ device, everySeconds } = { device: '', everySeconds: 1 }] = group
        store(deps, device, group, values)
        dueAt.set(key, nextDue(nowMs, everySeconds * 1_000, group))
      }
      deps.onStored()
    }
    return Math.max(1, Math.min(...dueAt.values()) - nowMs)
  }
}

/** A counter that starts again at midnight is also read just before it, in any time zone. */
function nextDue(nowMs: number, everyMs: number, group: readonly ModbusRegister[]): number {
  const due = (Math.floor(nowMs / everyMs) + 1) * everyMs
  if (!group.some(({ isTotal }) => isTotal === 'daily')) return due
  const beforeMidnight = (Math.floor((nowMs + BEFORE_MS) / HALF_HOUR_MS) + 1) * HALF_HOUR_MS - BEFORE_MS
  return Math.min(due, beforeMidnight)
}
const HALF_HOUR_MS = 1_800_000
const BEFORE_MS = 5_000

function store(
  { takeMeasured, store, totals, time, refuse }: PollDeps,
  device: string,
  registers: readonly ModbusRegister[],
  values: ReadonlyMap<ModbusRegister, Converted>,
): void {
  const now = time.read()
  // if the reading cannot be stored, the total stays as it was, and the next reading contains this amount too
  store.atomically(() => {
    const measured = registers.flatMap((register): Measured[] => {
      const read = values.get(register)
      if (!read && isCounter(register)) return [] // it goes on counting
      return measure(
        { totals, refuse },
        { device, at: now.at },
        register,
        read ?? { value: null, reason: 'its register could not be read' },
      )
    })
    if (measured.length > 0) takeMeasured(device, measured, now)
  })
}

/** An alarm says which registers could not be read, until all of them can. */
async function readAll(
  { reportLink }: PollDeps,
  config: ModbusConfig,
  registers: readonly ModbusRegister[],
): Promise<Map<ModbusRegister, Converted>> {
  const values = new Map<ModbusRegister, Converted>()
  const subject = `${config.host}:${config.port}/${config.unit}`
  let problem: string | undefined
  try {
    await withModbus(config, async client => {
      for (const register of registers) {
        const { table, quality } = register
        try {
          const number = decodeNumber(await readOne(client, register), register)
          const flag = quality && (await readOne(client, { ...register, register: quality.register, type: 'uint16' }))
          values.set(register, convertValue(number, { ...register, missing: [] }, flag?.readUInt16BE()))
        } catch (error) {
          if (!isModbusRefusal(error)) throw error
          problem = explainRefusal(
            error,
            `${table} register ${register.register}${quality ? ` or ${quality.register}` : ''}`,
          )
        }
      }
    })
  } catch (error) {
    problem = (error as Error).message
  }
  reportLink?.(problem)
  if (problem === undefined) clearAlarm('modbus', subject)
  else raiseAlarm({ code: 'modbus', subject, message: `the Modbus device ${subject} gives no values: ${problem}` })
  return values
}

async function readOne(client: ModbusTCPClient, { table, register, type }: ModbusRegister): Promise<Buffer> {
  const count = registersOf(type)
  if (table === 'coil' || table === 'discrete') {
    const { response } =
      table === 'coil' ? await client.readCoils(register, 1) : await client.readDiscreteInputs(register, 1)
    return Buffer.of(0, response.body.valuesAsBuffer.readUInt8(0) & 1)
  }
  const { response } =
    table === 'holding'
      ? await client.readHoldingRegisters(register, count)
      : await client.readInputRegisters(register, count)
  return response.body.valuesAsBuffer
}
