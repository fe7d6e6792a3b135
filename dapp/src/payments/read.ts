import { readEvents } from '@nexus/runtime/events/read'
import type { Suite } from '../chain/open.ts'
import { contractOf, type FiatOrder, ordersIn, stateOf } from '../receipt/orders.ts'
import { type Group, groupOf, groups, MAX_SHOWN } from './groups.ts'
import type { Summed } from './sums.ts'

/** An order, and since when it is where it is: unix seconds. */
export type Aged = FiatOrder & { since: number }

export interface Listed {
  group: Group
  /** The single ones. */
  orders: readonly FiatOrder[]
  /** Of these and the lines of runs. */
  count: number
  sums: readonly Summed[]
  /** Lines of the newest runs; then the oldest orders, or of paid ones the newest. */
  shown: readonly Aged[]
}

/** All orders by what has to happen next. @returns null if this deployment pays nobody by phone or bank */
export async function readOverview(suite: Suite): Promise<{ listed: Listed[]; uncountedRuns: number } | null> {
  const { client, chain } = suite
  const contract = contractOf(suite)
  if (!contract) return null
  const [events, { timestamp: now }] = await Promise.all([
    readEvents(client, { ...contract, strict: true, fromBlock: chain.firstBlock }),
    client.getBlock(),
  ])
  const orders = ordersIn(events)
  const replaced = new Set(orders.map(({ order }) => order.replaces))
  const byGroup = Map.groupBy(orders, order =>
    groupOf(stateOf(order), order.order, Number(now), replaced.has(order.orderId)),
  )
  const runs = suite.manifest.payoutRuns && (await (await import('./runs.ts')).groupLines(suite, Number(now)))
  const times = new Map<bigint, Promise<number>>()
  const timeOf = (blockNumber: bigint): Promise<number> => {
    const time = times.get(blockNumber) ?? client.getBlock({ blockNumber }).then(({ timestamp }) => Number(timestamp))
    times.set(blockNumber, time)
    return time
  }
  const listed = await Promise.all(
    groups.map(async group => {
      const all = byGroup.get(group) ?? []
      const lines = runs?.byGroup.get(group)
      const first = [...(lines?.shown ?? []), ...(group === 'paid' ? all.toReversed() : all)]
      const shown = first.slice(0, MAX_SHOWN).map(async order => {
        return { ...order, since: await timeOf(order.steps.at(-1)?.blockNumber ?? 0n) }
      })
      const sums = [
        ...all,
        ...Array.from(lines?.amounts ?? [], ([currency, amount]) => ({ order: { currency, amount } })),
      ]
      return { group, orders: all, count: all.length + (lines?.count ?? 0), sums, shown: await Promise.all(shown) }
    }),
  )
  return { listed, uncountedRuns: runs?.uncountedRuns ?? 0 }
}
