/** Reads and converts the registers of a Modbus device, for the gateway and for its doctor. */
import type { ModbusTCPClient } from 'jsmodbus'
import { applyScale } from '../amounts.ts'
import { type Converted, convertSum } from '../intake/convert.ts'
import type { ModbusAddress, ModbusRegister } from './config.ts'
import { registersOf } from './config.ts'
import { explainRefusal, isModbusRefusal, withModbus } from './connection.ts'
import { isReserved } from './line.ts'
import { decodeNumber, findOtherOrder } from './value.ts'

export interface RegisterValue extends Converted {
  /** A setting that would give a more likely value. */
  hint?: string | undefined
}

export interface Answers {
  values: Map<ModbusRegister, RegisterValue>
  /** Why some or all registers could not be read. */
  problem: string | undefined
}

export const addressOf = ({ host, port, unit }: ModbusAddress): string => `${host}:${port}/${unit}`

/** @param signal of its turn on the line. @throws NexusError `modbus-reserved` */
export async function readRegisters(
  address: ModbusAddress,
  registers: readonly ModbusRegister[],
  signal?: AbortSignal,
): Promise<Answers> {
  const answers: Answers = { values: new Map(), problem: undefined }
  const readAll = async (client: ModbusTCPClient) => {
    for (const register of registers) {
      const { table, quality, plus, scaleRegister } = register
      try {
        answers.values.set(register, await readValue(client, register))
      } catch (error) {
        if (!isModbusRefusal(error)) throw error
        const asked = [register.register, plus ?? [], scaleRegister ?? [], quality?.register ?? []].flat()
        answers.problem = explainRefusal(error, `${table} register ${asked.join(' or ')}`)
      }
    }
  }
  try {
    await withModbus(address, readAll, signal)
  } catch (error) {
    if (isReserved(error)) throw error
    answers.problem = (error as Error).message
  }
  return answers
}

/** SunSpec allows no more, and writes -32768 for a factor that a device lacks. */
const MAX_EXPONENT = 10

async function readValue(client: ModbusTCPClient, config: ModbusRegister): Promise<RegisterValue> {
  const { quality, plus = [], scaleRegister } = config
  const readWord = (register: number) => readOne(client, { ...config, register, type: 'uint16' })
  const readExponent = async () => (scaleRegister === undefined ? 0 : (await readWord(scaleRegister)).readInt16BE())
  const exponent = await readExponent()
  const parts: (number | null)[] = []
  let hint: string | undefined
  for (const register of [config.register, ...plus]) {
    const bytes = await readOne(client, { ...config, register })
    parts.push(decodeNumber(bytes, config))
    hint ??= hintAtOrder(bytes, config)
  }
  const flag = quality && (await readWord(quality.register)).readUInt16BE()
  // An inverter changes its factor with its output, also between two requests.
  if (exponent !== (await readExponent())) return { value: null, reason: 'its scale factor changed while it was read' }
  if (Math.abs(exponent) > MAX_EXPONENT)
    return { value: null, reason: `its scale factor is ${exponent}: expected a power of ten from -10 to 10` }
  const scale = applyScale(config.scale, (10 ** exponent).toFixed(Math.max(0, -exponent)), '0')
  const converted = convertSum(parts, { ...config, scale, missing: [] }, flag)
  if (hint === undefined) return converted
  return { ...converted, hint, reason: converted.reason && `its float is absurd. ${hint}` }
}

function hintAtOrder(bytes: Buffer, config: ModbusRegister): string | undefined {
  const other = findOtherOrder(bytes, config)
  const firstWord = config.firstWord === 'low' ? 'high' : 'low'
  return other === undefined ? undefined : `With "firstWord": "${firstWord}", its number would be ${other}`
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
