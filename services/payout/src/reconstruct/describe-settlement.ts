import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverOutcome } from '@nexus/cover/onchain/pools/outcome'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import { percentOf } from '@nexus/cover/terms/percent'
import type { CoverSettlement, PaidCover } from './describe.ts'
import type { PoolChainFacts } from './pool-chain-facts.ts'
import type { PoolEvent, PoolSettlement } from './pool-settlement.ts'

export function listPayments({ events }: PoolSettlement): Pick<PaidCover, 'paidAssets' | 'payments'> {
  const payments = events.flatMap(event =>
    event.eventName === 'Collected' ? { to: event.args.to, assets: event.args.assets } : [],
  )
  return { paidAssets: payments.length === 0 ? null : payments.reduce((sum, { assets }) => sum + assets, 0n), payments }
}

/** What a transaction decided about the cover of a pool. Null if it only paid holders. */
export async function describeSettlement(facts: PoolChainFacts): Promise<CoverSettlement | null> {
  const { events } = facts.settlement
  if (events.every(({ eventName }) => eventName === 'Collected')) return null
  const { payoutWad, cover } = await readCover(facts)
  return summarizeSettlement(events, payoutWad, cover)
}

export async function readTotals(facts: PoolChainFacts): Promise<{ sumInsuredAssets: bigint; payoutAssets: bigint }> {
  const { payoutWad, cover } = await readCover(facts)
  return { sumInsuredAssets: cover.soldAssets, payoutAssets: payoutOf(cover.soldAssets, payoutWad) }
}

async function readCover({ chain, settlement: { book, coverId }, eventsUpTo, context }: PoolChainFacts) {
  const readings = (await eventsUpTo((await context()).last)).filter(log => log.eventName === 'ReadingCounted')
  const payoutWad = readings.findLast(({ args }) => args.coverId === coverId)?.args.payoutWad ?? 0n
  // Sales and cancellations end before any settlement, so the latest block has the amounts of that time.
  const cover = await chain.ask('state of the cover', () =>
    chain.client.readContract({ address: book, abi: coverPoolsAbi, functionName: 'coverOf', args: [coverId] }),
  )
  return { payoutWad, cover }
}

/** What a cover owes all its holders after these events. */
export function summarizeSettlement(
  events: readonly PoolEvent[],
  payoutWad: bigint,
  { soldAssets, premiumAssets }: { soldAssets: bigint; premiumAssets: bigint },
): CoverSettlement {
  const refunded = events.find(event => event.eventName === 'PremiumRefunded')
  const closed = events.find(event => event.eventName === 'CoverClosed')
  const status = (closed && coverStatuses[closed.args.status]) ?? 'open'
  return {
    outcome: coverOutcome(status, payoutWad),
    payoutAssets: payoutOf(soldAssets, payoutWad),
    // The first version has no such event, and returns all or nothing.
    refundAssets: refunded?.args.holderAssets ?? (status === 'refunded' ? premiumAssets : 0n),
  }
}

/** Says why premiums had gone back by the end of the transaction. Null if none had. */
export async function explainRefund({ settlement, eventsUpTo, context }: PoolChainFacts): Promise<string | null> {
  const refunds = (await eventsUpTo((await context()).last)).filter(log => log.eventName === 'PremiumRefunded')
  const refund = refunds.find(({ args }) => args.coverId === settlement.coverId)
  if (!refund) return null
  return `evidence did not come in time: ${percentOf(refund.args.refundWad)} of the holders' premium goes back. A payment has what its holder had not collected yet, of the payout and of this refund`
}
