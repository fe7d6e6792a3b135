import { min } from '@nexus/kit/bigint'
import { type Exchanged, orderableRest, roundingAmount, toAmount, toAssetsUp } from './amounts.ts'
import type { Claim } from './claims.ts'

export interface ClaimTerms {
  provider: string
  /** The same provider's earlier accounts, in lower case. */
  formerAccounts?: readonly string[]
  /** The provider pays multiples of this. */
  step: bigint
  /** The day's rate, if the insurer cannot pay more than the tokens are worth today. */
  todaysRate?: string | undefined
  maxAmount?: bigint | undefined
  /** Her last payout is rounded up to this. */
  roundUpAmount?: bigint
}

export interface Priced extends Exchanged {
  /** What `step` leaves unpaid. */
  roundedAmount: bigint
  /** What stays owed besides. */
  restAmount: bigint
}

/** Whether a claim is paid as the provider's minimum. That holds also for less than the provider's smallest step. */
export const isRoundedUp = ({ isLast = false, amount, assets }: Claim, roundUpAmount: bigint): boolean =>
  isLast && assets > 0n && amount > 0n && amount < roundUpAmount

/**
 * INV-RATE-2: the order for a claim. The contract takes no order without tokens, so one base unit stays in her account while anything stays owed. The order of the
 * rest spends it, and the chain then refuses a second one.
 */
export function priceClaim(claim: Claim, terms: ClaimTerms): Priced {
  const { provider, formerAccounts = [], step, todaysRate, maxAmount, roundUpAmount = 0n } = terms
  const accounts = [provider.toLowerCase(), ...formerAccounts]
  const { rate } = claim
  // A rest comes from the provider that got the tokens, and only once it has them: an open order can still return.
  const paid = claim.orders
    .filter(({ order, state }) => state === 'paid' && accounts.includes(order.provider.toLowerCase()))
    .map(({ order }) => order)
  const open = claim.orders.filter(({ state }) => state === 'open').map(({ order }) => order)
  const worth = toAmount(claim.assets, rate)
  const backed = worth + orderableRest(paid, open, rate)
  const promised = claim.amount <= backed + roundingAmount(rate) ? claim.amount : backed
  const today = todaysRate === undefined ? promised : toAmount(claim.assets, { ...rate, rate: todaysRate })
  const isShort = today + roundingAmount(rate) < promised
  const wanted = min(isShort ? today : promised, maxAmount ?? promised)
  const amount = wanted - (wanted % step)
  const free = claim.amount - amount < step ? claim.assets : claim.assets - 1n
  const assets = min(free, isShort && wanted === today ? free : toAssetsUp(amount, rate))
  if (isRoundedUp(claim, roundUpAmount) && wanted === claim.amount)
    return { amount: roundUpAmount, assets: claim.assets, roundedAmount: 0n, restAmount: 0n }
  if (amount > 0n && assets > 0n)
    return { amount, assets, roundedAmount: wanted - amount, restAmount: claim.amount - wanted }
  const roundedAmount = claim.amount < step ? claim.amount : 0n
  return { amount: 0n, assets: 0n, roundedAmount, restAmount: claim.amount - roundedAmount }
}
