import type { Hex } from 'viem'
import { latinDigits } from '../formats/letters.ts'

/** Damm's quasigroup. Its check digit catches every wrong digit, and every swap of two neighbours. */
const DAMM = [
  '0317598642',
  '7092154863',
  '4206871359',
  '1750983426',
  '6123045978',
  '3674209581',
  '5869720134',
  '8945362017',
  '9438617205',
  '2581436790',
]

export const checkDigit = (digits: string): number =>
  [...digits].reduce((interim, digit) => Number(DAMM[interim]?.[Number(digit)]), 0)

/** `P` and ten digits. The first is never 0, so it does not look like a phone number. */
export function toPolicyNumber(hash: Hex): string {
  const digits = `${100_000_000n + (BigInt(hash) % 900_000_000n)}`
  return `P${digits}${checkDigit(digits)}`
}

/** A number as somebody typed it, with or without its letter and spaces. @returns null if it is none, or has a typing error */
export function parsePolicyNumber(typed: string): string | null {
  const [, digits] = /^P?([1-9]\d{9})$/i.exec(latinDigits(typed).replace(/[\s.\p{Pd}]/gu, '')) ?? []
  return digits && checkDigit(digits) === 0 ? `P${digits}` : null
}
