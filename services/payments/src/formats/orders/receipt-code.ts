import type { Hex } from '@nexus/kit/canonical'

/** Crockford's base 32: it has no letters that people mix up with digits. */
const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const ID_DIGITS = 8
/** Fewer, so that the line's number fits into the same SMS. */
const LINE_ID_DIGITS = 6
/** Stands before the number of a line. It is none of the digits. */
const LINE_MARK = 'U'
const CODE = /^(?:[0-9A-TV-Z]{9,20}|[0-9A-TV-Z]{7,18}U[0-9A-TV-Z]{1,7})$/

const encode = (value: bigint): string => `${value < 32n ? '' : encode(value / 32n)}${DIGITS[Number(value % 32n)]}`
const decode = (text: string): bigint => [...text].reduce((sum, digit) => sum * 32n + BigInt(DIGITS.indexOf(digit)), 0n)

export interface ReceiptCode {
  code: string
  blockNumber: bigint
  /** Of a payment in a run, from 0. */
  line?: number
}

/**
 * The code on a receipt: the block in which the order or its run was opened, the last bits of its ID, and the number of its line. The ID
 * is a hash with the payee's salt in it, so nobody gets from one code to the next, and a page finds the order with one request.
 */
export function receiptCodeOf(blockNumber: bigint, orderId: Hex, line?: number): string {
  const digits = line === undefined ? ID_DIGITS : LINE_ID_DIGITS
  const code = encode(blockNumber) + encode(BigInt.asUintN(5 * digits, BigInt(orderId))).padStart(digits, '0')
  return line === undefined ? code : code + LINE_MARK + encode(BigInt(line))
}

/** As people type it: small letters, O for 0, marks between groups and a pasted link are fine. @returns null for anything else than a code */
export function readReceiptCode(text: string): ReceiptCode | null {
  const code = text
    .replace(/^.*#\/r\//s, '')
    .toUpperCase()
    .replace(/[\s\p{P}]/gu, '')
    .replace(/O/g, '0')
    .replace(/[IL]/g, '1')
  if (!CODE.test(code)) return null
  const [order = '', line] = code.split(LINE_MARK)
  return line === undefined
    ? { code, blockNumber: decode(order.slice(0, -ID_DIGITS)) }
    : { code, blockNumber: decode(order.slice(0, -LINE_ID_DIGITS)), line: Number(decode(line)) }
}
