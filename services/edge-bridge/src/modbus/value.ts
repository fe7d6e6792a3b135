import { type Conversion, convert } from '../amounts.ts'
import { convertLarge, shortestFloat } from '../meter-values.ts'
import type { ModbusRegister } from './config.ts'

type Form = Conversion & Pick<ModbusRegister, 'type' | 'firstWord' | 'bit'>

export const registersOf = (type: ModbusRegister['type']): number => Number(type.slice(-2)) / 16

/** The value in these registers, or null if the sensor has none. */
export function decodeRegisters(bytes: Buffer, { type, firstWord, bit, ...conversion }: Form): string | null {
  if (bytes.length !== 2 * registersOf(type)) return null
  const ordered = firstWord === 'low' ? Buffer.from(bytes).reverse().swap16() : bytes
  const number = numberOf(ordered, type)
  if (type.endsWith('64')) return convertLarge(number, conversion)
  if (bit === undefined) return convert(number, conversion)
  return conversion.missing.includes(number) ? null : convert((number >> bit) & 1, { ...conversion, missing: [] })
}

function numberOf(bytes: Buffer, type: ModbusRegister['type']): number {
  switch (type) {
    case 'int16':
      return bytes.readInt16BE()
    case 'uint16':
      return bytes.readUInt16BE()
    case 'int32':
      return bytes.readInt32BE()
    case 'uint32':
      return bytes.readUInt32BE()
    case 'float32':
      return shortestFloat(bytes.readFloatBE())
    case 'int64':
      return Number(bytes.readBigInt64BE())
    case 'uint64':
      return Number(bytes.readBigUInt64BE())
    case 'float64':
      return bytes.readDoubleBE()
  }
}
