import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import type { AccountClaims } from '../../policies/local-currency/claims.ts'
import { findRoundUpAmount } from '../../policies/local-currency/rate-rule.ts'
import { spend } from '../../policies/local-currency/spend.ts'
import type { DraftOrder } from '../../store/batches.ts'
import { readAllOwed } from '../../store/onchain/chain.ts'
import type { SenderNetwork } from '../../store/onchain/known-orders.ts'
import { openClaims } from './claims.ts'

/** Compares orders of one token with what their accounts are owed now. @returns a problem or null for each */
export async function checkOrders(
  store: Store,
  network: SenderNetwork,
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
    problems.push(spend(account, order, findRoundUpAmount(store, order.provider)))
  }
  return problems
}
