/** Which of an account's tokens are promised at which rate. What has come and gone is read from the chain, so a restored book orders nothing twice. */

import { holdersRefund, readCoverLedger } from '@nexus/cover/onchain/pools/ledger'
import { coverAt } from '@nexus/cover/onchain/pools/read'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { max, min } from '@nexus/kit/bigint'
import type { Hex } from 'viem'
import type { ChainOrder } from '../../store/onchain/chain.ts'
import type { SenderNetwork } from '../../store/onchain/known-orders.ts'
import type { OfferResult } from '../offers/records.ts'
import { isNear, sumOf, toAmount } from './amounts.ts'
import { namesOffer, type OfferRate } from './offer-rates.ts'

/** An earlier order or line of one person. */
export interface PastOrder extends Pick<ChainOrder, 'order' | 'state'> {
  /** A line has it only if it came back. */
  orderId?: Hex
  /** A deadline returned it, so it may have been paid. */
  isAbandoned?: boolean
  /** Its run was abandoned before the provider took it. */
  isCancelled?: boolean
  /** It came back, and no later line has taken up its money. Lines of later phases may have been ordered while it was open. */
  isOutstanding?: boolean
}

/** What one offer has brought into an account, and no order has taken. */
export interface Claim {
  rate: OfferRate
  assets: bigint
  /** Promised. After a payment of today's value, it is more than the tokens are worth. */
  amount: bigint
  /** The offer's orders, oldest first. */
  orders: PastOrder[]
  /** Her cover has ended, and all its tokens are here: no later payout can take this amount along. */
  isLast?: boolean
}

export interface AccountClaims {
  claims: Claim[]
  /** All other tokens, which are paid at the day's rate. */
  dayAssets: bigint
  /** The book does not have one of her rates as it was signed, so she gets no order. */
  isAltered: boolean
}

export const RATE_ALTERED =
  "the book does not have the offer's rate as the seller signed it: start the bridge, which repairs it"

export async function readResult(network: SenderNetwork, coverId: Hex): Promise<OfferResult & { hasEnded: boolean }> {
  const cover = await coverAt(network, coverId)
  return {
    ...cover,
    hasEnded: coverStatuses[cover.status] !== 'open',
    refundAssets: holdersRefund(cover, await readCoverLedger(network, coverId, cover, 2)),
  }
}

/** @param promised by the offer's result. It counts in place of the tokens' worth once they have all arrived */
export function toClaim(
  rate: OfferRate,
  collected: bigint,
  promised: bigint,
  history: readonly PastOrder[],
  hasEnded = false,
): Claim {
  const orders = history.filter(({ order }) => namesOffer(order, rate))
  const live = orders.filter(({ state }) => state !== 'returned').map(({ order }) => order)
  const worth = toAmount(collected, rate)
  const due = isNear(worth, promised, rate) ? promised : worth
  return {
    rate,
    orders,
    isLast: hasEnded && due >= promised,
    assets: max(0n, collected - sumOf(live, 'assets')),
    amount: max(0n, due - sumOf(live, 'amount')),
  }
}

/** Tokens that left by an order without a reference, or that a provider owes, take their promise along. Those of the oldest offer left first. */
export function fitClaims(claims: readonly Claim[], owed: bigint): Claim[] {
  let missing = max(0n, sumOf(claims, 'assets') - owed)
  return claims.map(claim => {
    const gone = min(missing, claim.assets)
    missing -= gone
    return {
      ...claim,
      ...(gone > 0n && { isLast: false }),
      assets: claim.assets - gone,
      amount: max(0n, claim.amount - toAmount(gone, claim.rate)),
    }
  })
}
