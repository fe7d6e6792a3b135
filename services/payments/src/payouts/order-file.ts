import { hashSources, runIdOf } from '@nexus/cover/runs/run'
import { inputError } from '@nexus/kit/errors'
import { parseConfig } from '@nexus/runtime/service/parse-config'
import type { Hex } from 'viem'
import { z } from 'zod'
import { type Order, orderIdOf, type Recipient } from '../formats/orders/order.ts'
import { type RunDraft, runDraftSchema } from '../payouts/runs/lines.ts'

/** Orders that an initiator signed and an approver may send. It names no person. */
export interface OrderFile {
  chainId: number
  contract: Hex
  orders: { orderId: Hex; recipient: Recipient; order: Order; signature: Hex }[]
  /** For the money in groups. The operators' stores have its lines. */
  run?: (RunDraft & { signature: Hex }) | undefined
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
  run: runDraftSchema.extend({ signature: hex }).optional(),
})

export const orderFileText = (file: OrderFile): string =>
  `${JSON.stringify(file, (_, value) => (typeof value === 'bigint' ? `${value}` : value), 2)}\n`

/** What `nexus fiat approve` of every release reads. */
const MAX_FILE_BYTES = 16 * 1_024 ** 2
const ANY_SIGNATURE = `0x${'00'.repeat(65)}` as const

/** Divides orders into as few files as an approver can read, of about 14,000 each. The first has room for the run. */
export function splitOrders<T extends Omit<OrderFile['orders'][number], 'signature'>>(
  { chainId, contract, run }: Pick<OrderFile, 'chainId' | 'contract'> & { run?: RunDraft | undefined },
  orders: readonly T[],
): T[][] {
  const sizeOf = (...some: T[]) =>
    orderFileText({ chainId, contract, orders: some.map(one => ({ signature: ANY_SIGNATURE, ...one })) }).length
  // A list that is not empty ends on a line of its own, and has no comma after its last item.
  const frame = sizeOf() + 2
  const parts: T[][] = run ? [[]] : []
  let free = run
    ? MAX_FILE_BYTES -
      2 -
      orderFileText({ chainId, contract, orders: [], run: { ...run, signature: ANY_SIGNATURE } }).length
    : 0
  for (const order of orders) {
    const bytes = sizeOf(order) - frame
    if (bytes > free) {
      parts.push([])
      free = MAX_FILE_BYTES - frame
    }
    parts.at(-1)?.push(order)
    free -= bytes
  }
  return parts
}

/** `orders.json` is followed by `orders.part2.json`, and that by `orders.part3.json`. */
export const nextPartName = (name: string): string =>
  name.replace(/(?:\.part(\d+))?(\.json)?$/i, (_, part = '1', end = '') => `.part${Number(part) + 1}${end}`)

/** @throws NexusError `bad-config`, `changed` */
export function readOrderFile(file: string, json: unknown): OrderFile {
  const read = parseConfig(json, schema, file)
  const wrong = read.orders.find(({ orderId, order }) => orderIdOf(read.chainId, read.contract, order) !== orderId)
  if (wrong)
    throw inputError('changed', `${file} was changed after it was signed: order ${wrong.orderId} says something else`, {
      file,
    })
  if (read.run) {
    const { chainId, contract, runId, run, sources } = read.run
    if (chainId !== read.chainId || runIdOf(chainId, contract, run) !== runId || hashSources(sources) !== run.sources)
      throw inputError('changed', `${file} was changed after it was signed: run ${runId} says something else`, { file })
  }
  return read
}
