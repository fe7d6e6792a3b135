import type { Order } from '../../formats/orders/order.ts'
import { isNear, toAmount } from './amounts.ts'
import { type AccountClaims, RATE_ALTERED } from './claims.ts'
import { namesOffer } from './offer-rates.ts'

const TAKEN = 'another order has taken its money'

/** Takes an order's money from the account. @returns why it cannot */
export function spend(account: AccountClaims, order: Order): string | null {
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
  if (order.amount > claim.amount && !isNear(order.amount, claim.amount, claim.rate))
    return 'it pays more than is still promised'
  claim.assets -= order.assets
  claim.amount -= order.amount
  return null
}
