import { isRegister } from '@nexus/evidence/stations/signed/reading'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms'
import type { Store } from '@nexus/runtime/sqlite'
import type { ModbusTCPClient } from 'jsmodbus'
import { inUnitOfMetric } from '../meter-values.ts'
import type { OwnClock } from '../own-clock.ts'
import type { Measured, Receiver } from '../receive.ts'
import type { Totals } from '../totals.ts'
import type { ModbusConfig, ModbusRegister } from './config.ts'
import { isModbusRefusal, withModbus } from './connection.ts'
import { decodeRegisters, registersOf } from './value.ts'

export interface PollDeps {
  takeMeasured: Receiver['takeMeasured']
  time: Pick<OwnClock, 'read'>
  store: Store
  totals: Totals
  onStored: () => void
}

/**
 * Reads registers when they are due: at the first call, and then at full intervals, such as each full ten minutes.
 * A value that cannot be read is stored as a reading without a value; the next amount of a counter contains what it missed.
 * @returns a function that reads what is due at this time, and says in how many milliseconds there is more
 */
export function createPoll(deps: PollDeps, config: ModbusConfig): (nowMs: number) => Promise<number> {
  const groups = Map.groupBy(config.registers, ({ device, everySeconds }) => `${everySeconds} ${device}`)
  const dueAt = new Map<string, number>()
  return async nowMs => {
    const due = [...groups].filter(([key]) => nowMs >= (dueAt.get(key) ?? 0))
    if (due.length > 0) {
      const registers = due.flatMap(([, group]) => group)
      const values = await readAll(config, registers)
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
  { takeMeasured, store, totals, time }: PollDeps,
  device: string,
  registers: readonly ModbusRegister[],
  values: ReadonlyMap<ModbusRegister, string | null>,
): void {
  const now = time.read()
  // if the reading cannot be stored, the total stays as it was, and the next reading contains this amount too
  store.atomically(() => {
    const measured = registers.flatMap((register): Measured[] => {
      const { metric, isTotal } = register
      const read = inUnitOfMetric(values.get(register) ?? null, register)
      const value = isTotal && !isRegister(metric) ? totals.since(device, metric, read, now.at, isTotal) : read
      if (value === undefined) return []
      return [{ metric, value: metric === 'rain' && value?.startsWith('-') ? null : value }]
    })
    if (measured.length > 0) takeMeasured(device, measured, now)
  })
}

/** An alarm says which registers could not be read, until all of them can. */
async function readAll(
  config: ModbusConfig,
  registers: readonly ModbusRegister[],
): Promise<Map<ModbusRegister, string | null>> {
  const values = new Map<ModbusRegister, string | null>()
  const subject = `${config.host}:${config.port}/${config.unit}`
  let problem: string | undefined
  try {
    await withModbus(config, async client => {
      for (const register of registers) {
        try {
          values.set(register, decodeRegisters(await readOne(client, register), register))
        } catch (error) {
          if (!isModbusRefusal(error)) throw error
          problem = `it has no ${register.table} register ${register.register}: correct the configuration`
        }
      }
    })
  } catch (error) {
    problem = (error as Error).message
  }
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
