/** A run's lines as orders. */
import { Cursor } from '@nexus/cover/runs/bytes'
import { LINES, type Line } from '@nexus/cover/runs/formats'
import { type List, type Numbered, recordsOf } from '@nexus/cover/runs/list'
import { orderIdOf } from '@nexus/cover/runs/order'
import { type FundedRun, toOrder } from '@nexus/cover/runs/run'
import { runSchema, sourceSchema } from '@nexus/cover/runs/schema'
import { type Hex, isAddress, isHex } from 'viem'
import { z } from 'zod'
import type { DraftOrder } from '../../store/batches.ts'

/** A run with its place. It has the same size for any number of lines. */
export interface RunDraft extends FundedRun {
  chainId: number
  contract: Hex
  runId: Hex
}

const hex = z.custom<Hex>(value => isHex(value), 'hex digits after 0x')

export const runDraftSchema = z.strictObject({
  chainId: z.int(),
  contract: z.custom<Hex>(value => typeof value === 'string' && isAddress(value), 'an address'),
  runId: hex,
  run: runSchema,
  sources: z.array(sourceSchema),
})

export function toDraftOrder(
  { chainId, contract, runId, run }: RunDraft,
  line: Numbered<Line>,
  orderId?: Hex,
): DraftOrder {
  const order = toOrder(run, line)
  return {
    orderId: orderId ?? orderIdOf(chainId, contract, order),
    recipient: { initiator: run.initiator, approver: run.approver, id: line.member },
    order,
    line: { runId, number: line.number, origin: line.origin },
  }
}

export interface ListedRun {
  draft: RunDraft
  list: List
}

const hashedIds = new WeakMap<ListedRun, { ids: Cursor; count: number }>()

/** Single orders, and then a run's lines. The lines stay packed, and can be read again and again. Each ID is hashed once. */
export function withLines(orders: readonly DraftOrder[], listed: ListedRun | undefined): Iterable<DraftOrder> {
  if (!listed) return orders
  const { draft, list } = listed
  const hashed = hashedIds.get(listed) ?? { ids: new Cursor(new Uint8Array(32 * list.root.count)), count: 0 }
  hashedIds.set(listed, hashed)
  const { ids } = hashed
  return {
    *[Symbol.iterator]() {
      yield* orders
      for (const line of recordsOf(LINES, list)) {
        const one = toDraftOrder(
          draft,
          line,
          line.number < hashed.count ? ids.seek(32 * line.number).hash() : undefined,
        )
        if (line.number === hashed.count) ids.seek(32 * hashed.count++).putHex(one.orderId)
        yield one
      }
    },
  }
}

export function sumPayments(orders: readonly DraftOrder[], listed: ListedRun | undefined) {
  const { count = 0, assets = 0n, amount = 0n } = listed?.draft.run ?? {}
  const people = new Set(orders.map(({ recipient }) => BigInt(recipient.id)))
  for (const { member } of listed ? recordsOf(LINES, listed.list) : []) people.add(BigInt(member))
  return {
    count: orders.length + count,
    people: people.size,
    assets: orders.reduce((sum, { order }) => sum + order.assets, assets),
    amount: orders.reduce((sum, { order }) => sum + order.amount, amount),
  }
}

/** A run's lines by their origin. It holds one origin's at a time, if they lie together. */
export function* eachOriginLines({ list }: ListedRun): Generator<[Hex, Line[]]> {
  const last = new Map<Hex, number>()
  for (const { origin, number } of recordsOf(LINES, list)) last.set(origin, number)
  const open = new Map<Hex, Line[]>()
  for (const line of recordsOf(LINES, list)) {
    const own = open.get(line.origin) ?? []
    own.push(line)
    open.set(line.origin, own)
    if (last.get(line.origin) !== line.number) continue
    open.delete(line.origin)
    yield [line.origin, own]
  }
}
