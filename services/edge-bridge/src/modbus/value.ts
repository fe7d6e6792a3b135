import { type Conversion, shortestFloat } from '../amounts.ts'
import { type ModbusRegister, registersOf } from './config.ts'

type Form = Conversion & Pick<ModbusRegister, 'type' | 'firstWord' | 'bit'>

/** A float below this would be signed as 0. */
const TINY = 1e-9
/** The smallest float of 32 bits that has all its digits. Sensors give none below it. */
const MIN_NORMAL = 2 ** -126

const inOrder = (bytes: Buffer, firstWord: Form['firstWord']): Buffer =>
  firstWord === 'low' ? Buffer.from(bytes).reverse().swap16() : bytes

/** The number or bit in these registers. Null for a broken answer, a number that stands for no value, or a float that is absurdly small. */
export function decodeNumber(bytes: Buffer, form: Form): number | null {
  const { type, firstWord, bit, missing } = form
  if (bytes.length !== 2 * registersOf(type)) return null
  const ordered = inOrder(bytes, firstWord)
  if (missing.some(code => hasBitsOf(code, ordered, type))) return null
  const number = numberOf(ordered, type)
  const size = Math.abs(number)
  if (size > 0 && (size < MIN_NORMAL || (size < TINY && findOtherOrder(bytes, form) !== undefined))) return null
  return bit === undefined ? number : (number >> bit) & 1
}

/** Manuals write 0xFFFF as 65535 or as -1, whatever the type of the register. */
function hasBitsOf(code: number, bytes: Buffer, type: Form['type']): boolean {
  const bits = BigInt(`0x${bytes.toString('hex')}`)
  if (code === Number(bits) || code === Number(BigInt.asIntN(8 * bytes.length, bits))) return true
  return type === 'float32' ? Math.fround(code) === bytes.readFloatBE() : code === numberOf(bytes, type)
}

/** The codes of `missing` that the register can never hold. */
export function listUnmatchable({ type, table, missing }: ModbusRegister): number[] {
  if (table === 'coil' || table === 'discrete') return missing.filter(code => code !== 0 && code !== 1)
  if (type.startsWith('float')) return missing.filter(code => type === 'float32' && !Number.isFinite(Math.fround(code)))
  const size = 2 ** (16 * registersOf(type))
  return missing.filter(code => !Number.isInteger(code) || code < -size / 2 || code > size - 1)
}

const isOrdinary = (number: number): boolean => Math.abs(number) >= 1e-4 && Math.abs(number) <= 1e9

/** What a float would be with the other `firstWord`, if it is absurd as it is and ordinary then. */
export function findOtherOrder(bytes: Buffer, { type, firstWord }: Form): number | undefined {
  if (!type.startsWith('float') || bytes.length !== 2 * registersOf(type)) return undefined
  const other = numberOf(inOrder(bytes, firstWord === 'low' ? 'high' : 'low'), type)
  return !isOrdinary(numberOf(inOrder(bytes, firstWord), type)) && isOrdinary(other) ? other : undefined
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
