import { readEvents } from '@nexus/runtime/events'
import type { Suite } from '../chain/open.ts'
import { contractOf, type FiatOrder, ordersIn, stateOf } from '../receipt/orders.ts'

/** Groups of payments; those that need somebody come first. */
export const groups = ['late', 'returned', 'sent', 'open', 'paid'] as const
export type Group = (typeof groups)[number]

/** Of each group, so many are shown. */
export const MAX_SHOWN = 50

/** An order, and since when it is where it is: unix seconds. */
export type Aged = FiatOrder & { since: number }

export interface Listed {
  group: Group
  orders: readonly FiatOrder[]
  /** The oldest, or of paid ones the newest. */
  shown: readonly Aged[]
}

/** All orders by what has to happen next. @returns null if this deployment pays nobody by phone or bank */
export async function readPayments(suite: Suite): Promise<Listed[] | null> {
  const { client, chain } = suite
  const contract = contractOf(suite)
  if (!contract) return null
  const [events, { timestamp: now }] = await Promise.all([
    readEvents(client, { ...contract, strict: true, fromBlock: chain.firstBlock }),
    client.getBlock(),
  ])
  const orders = ordersIn(events)
  const replaced = new Set(orders.map(({ order }) => order.replaces))
  const byGroup = Map.groupBy(orders, order => groupOf(order, Number(now), replaced.has(order.orderId)))
  const times = new Map<bigint, Promise<number>>()
  const timeOf = (blockNumber: bigint): Promise<number> => {
    const time = times.get(blockNumber) ?? client.getBlock({ blockNumber }).then(({ timestamp }) => Number(timestamp))
    times.set(blockNumber, time)
    return time
  }
  return Promise.all(
    groups.map(async group => {
      const all = byGroup.get(group) ?? []
      const first = group === 'paid' ? all.toReversed() : all
      const shown = first.slice(0, MAX_SHOWN).map(async order => {
        return { ...order, since: await timeOf(order.steps.at(-1)?.blockNumber ?? 0n) }
      })
      return { group, orders: all, shown: await Promise.all(shown) }
    }),
  )
}

/** Null for an order that another one replaced: that one counts. */
function groupOf(order: FiatOrder, now: number, isReplaced: boolean): Group | null {
  const state = stateOf(order)
  if (state === 'returned') return isReplaced ? null : 'returned'
  const isLate = (state === 'open' && now >= order.order.sendBy) || (state === 'sent' && now >= order.order.answerBy)
  return isLate ? 'late' : state
}
