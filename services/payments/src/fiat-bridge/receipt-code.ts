import type { Hex } from '@nexus/kit/canonical'

/** Crockford's base 32: it has no letters that people mix up with digits. */
const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const ID_DIGITS = 8
const ID_BITS = BigInt(ID_DIGITS * 5)

/**
 * The code on a receipt: the block in which the order was opened, and 40 bits of its ID. The ID is a hash with the payee's salt in it, so
 * nobody gets from one code to the next, and a page finds the order with one request.
 */
export function receiptCodeOf(blockNumber: bigint, orderId: Hex): string {
  let rest = (blockNumber << ID_BITS) | BigInt.asUintN(Number(ID_BITS), BigInt(orderId))
  let code = ''
  for (; rest > 0n; rest /= 32n) code = `${DIGITS[Number(rest % 32n)]}${code}`
  return code.padStart(ID_DIGITS + 1, '0')
}

/** As people type it: small letters, O for 0, and marks between groups are fine. @returns null for anything else than a code */
export function readReceiptCode(text: string): { code: string; blockNumber: bigint } | null {
  const typed = text
    .toUpperCase()
    .replace(/[\s\p{P}]/gu, '')
    .replace(/O/g, '0')
    .replace(/[IL]/g, '1')
  if (!/^[0-9A-HJKMNP-TV-Z]{9,20}$/.test(typed)) return null
  const value = [...typed].reduce((sum, digit) => sum * 32n + BigInt(DIGITS.indexOf(digit)), 0n)
  return { code: typed, blockNumber: value >> ID_BITS }
}
