import type { Store } from '@nexus/runtime/sqlite'
import type { Hex } from 'viem'
import type { Network } from '../fiat-bridge/known-orders.ts'
import type { Order } from '../fiat-bridge/order.ts'
import type { DraftOrder } from '../payouts/batches.ts'
import { readAllOwed } from '../payouts/chain.ts'
import { isNear, toAmount } from './amounts.ts'
import { type AccountClaims, openClaims, RATE_ALTERED } from './claims.ts'
import { namesOffer } from './offer-rates.ts'

const TAKEN = 'another order has taken its money'

/** Takes an order's money from the account. @returns why it cannot */
function spend(account: AccountClaims, order: Order): string | null {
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

/** Compares orders of one token with what their accounts are owed now. @returns a problem or null for each */
export async function checkOrders(
  store: Store,
  network: Network,
  orders: readonly DraftOrder[],
): Promise<(string | null)[]> {
  const asset = orders[0]?.order.asset
  if (!asset) return []
  const owed = await readAllOwed(
    network,
    orders.map(({ recipient }) => recipient),
    asset,
  )
  const readClaims = await openClaims(store, network, asset)
  const accounts = new Map<Hex, AccountClaims>()
  const problems: (string | null)[] = []
  for (const [n, { order }] of orders.entries()) {
    const account = accounts.get(order.recipientId) ?? (await readClaims(order.recipientId, owed[n] ?? 0n))
    accounts.set(order.recipientId, account)
    problems.push(spend(account, order))
  }
  return problems
}
