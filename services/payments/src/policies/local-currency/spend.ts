import type { Order } from '../../formats/orders/order.ts'
import { isNear, toAmount } from './amounts.ts'
import { type AccountClaims, RATE_ALTERED } from './claims.ts'
import { namesOffer } from './offer-rates.ts'

const TAKEN = 'another order has taken its money'

/** Takes an order's money from the account. @param roundUpAmount what a last payout may be rounded up to @returns why it cannot */
export function spend(account: AccountClaims, order: Order, roundUpAmount = 0n): string | null {
  if (account.isAltered) return RATE_ALTERED
  const named = account.claims.find(({ rate }) => namesOffer(order, rate))
  if (!named && order.assets <= account.dayAssets) {
    account.dayAssets -= order.assets
    return null
  }
  const funded = account.claims.filter(({ assets }) => assets > 0n)
  // An order that was drafted without the book is right if it has the offer's rate.
  const claim =
    named ??
    funded.find(
      ({ rate, assets }) => order.assets <= assets && isNear(order.amount, toAmount(order.assets, rate), rate),
    )
  if (!claim) return funded.length > 0 ? "it takes tokens that are promised at an offer's rate" : TAKEN
  if (order.assets > claim.assets) return TAKEN
  const isRoundedUp = claim.isLast && claim.amount > 0n && order.amount <= roundUpAmount
  if (order.amount > claim.amount && !isRoundedUp && !isNear(order.amount, claim.amount, claim.rate))
    return 'it pays more than is still promised'
  claim.assets -= order.assets
  claim.amount -= order.amount
  return null
}
