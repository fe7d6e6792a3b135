import { inputError } from '@nexus/kit/errors'
import { parseConfig } from '@nexus/runtime/parse-config'
import type { Hex } from 'viem'
import { z } from 'zod'
import { type Order, orderIdOf, type Recipient } from './order.ts'

/** Orders that an initiator signed and an approver may send. It names no person. */
export interface OrderFile {
  chainId: number
  contract: Hex
  orders: { orderId: Hex; recipient: Recipient; order: Order; signature: Hex }[]
}

const hex = z
  .string()
  .regex(/^0x[0-9a-fA-F]*$/, 'hex digits after 0x')
  .transform(text => text as Hex)
const amount = z.string().regex(/^\d+$/, 'a whole number in quotes').transform(BigInt)
const schema = z.strictObject({
  chainId: z.int(),
  contract: hex,
  orders: z.array(
    z.strictObject({
      orderId: hex,
      recipient: z.strictObject({ initiator: hex, approver: hex, id: hex }),
      order: z.strictObject({
        recipientId: hex,
        asset: hex,
        assets: amount,
        amount,
        currency: hex,
        rail: hex,
        provider: hex,
        payee: hex,
        sendBy: z.int(),
        answerBy: z.int(),
        replaces: hex,
      }),
      signature: hex,
    }),
  ),
})

export const orderFileText = (file: OrderFile): string =>
  `${JSON.stringify(file, (_, value) => (typeof value === 'bigint' ? `${value}` : value), 2)}\n`

/** @throws NexusError `bad-config`, `changed` */
export function readOrderFile(file: string, json: unknown): OrderFile {
  const read = parseConfig(json, schema, file)
  const wrong = read.orders.find(({ orderId, order }) => orderIdOf(read.chainId, read.contract, order) !== orderId)
  if (wrong)
    throw inputError('changed', `${file} was changed after it was signed: order ${wrong.orderId} says something else`, {
      file,
    })
  return read
}
