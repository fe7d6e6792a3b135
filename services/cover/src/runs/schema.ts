/** A run and its sources as JSON, with amounts as decimal strings. */
import type { Hex } from 'viem'
import { z } from 'zod'
import { lower } from './bytes.ts'

const hex = (bytes: number) =>
  z
    .custom<Hex>(
      value => typeof value === 'string' && new RegExp(`^0x[0-9a-fA-F]{${2 * bytes}}$`).test(value),
      `expected 0x and ${2 * bytes} hex digits`,
    )
    .transform(lower)
const uint = (bits: bigint) =>
  z
    .string()
    .regex(/^\d{1,78}$/, 'expected a whole number in quotes')
    .transform(BigInt)
    .pipe(z.bigint().lt(2n ** bits))
const seconds = z
  .int()
  .positive()
  .lt(2 ** 40)

export const runSchema = z.strictObject({
  initiator: hex(20),
  approver: hex(20),
  provider: hex(20),
  asset: hex(20),
  assets: uint(128n),
  amount: uint(128n),
  currency: hex(3),
  rail: hex(32),
  count: z.uint32(),
  lines: hex(32),
  sources: hex(32),
  sendBy: seconds,
  answerBy: seconds,
})

export const sourceSchema = z.strictObject({
  id: hex(32),
  previous: hex(32),
  assets: uint(128n),
  receivedAssets: uint(128n),
  coverId: uint(256n),
  coverAssets: uint(128n),
})
