import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverOutcome } from '@nexus/cover/onchain/pools/outcome'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import type { CoverSettlement } from './describe.ts'
import type { PoolChainFacts } from './pool-chain-facts.ts'

/** What a transaction decided about the cover of a pool. Null if it only paid holders. */
export async function describeSettlement({
  chain,
  settlement,
  eventsUpTo,
  context,
}: PoolChainFacts): Promise<CoverSettlement | null> {
  const { book, coverId, events } = settlement
  if (events.every(({ eventName }) => eventName === 'Collected')) return null
  const readings = (await eventsUpTo((await context()).last)).filter(log => log.eventName === 'ReadingCounted')
  const payoutWad = readings.findLast(({ args }) => args.coverId === coverId)?.args.payoutWad ?? 0n
  const refunded = events.find(event => event.eventName === 'PremiumRefunded')
  const closed = events.find(event => event.eventName === 'CoverClosed')
  const status = (closed && coverStatuses[closed.args.status]) ?? 'open'
  // Sales and cancellations end before any settlement, so the latest block has the amounts of that time.
  const { soldAssets, premiumAssets } = await chain.ask('state of the cover', () =>
    chain.client.readContract({ address: book, abi: coverPoolsAbi, functionName: 'coverOf', args: [coverId] }),
  )
  return {
    outcome: coverOutcome(status, payoutWad),
    payoutAssets: payoutOf(soldAssets, payoutWad),
    // The first version has no such event, and returns all or nothing.
    refundAssets: refunded?.args.holderAssets ?? (status === 'refunded' ? premiumAssets : 0n),
  }
}
