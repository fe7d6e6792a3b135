import type { Store } from '@nexus/runtime/sqlite'
import type { Hex } from 'viem'
import type { Network } from '../../fiat-bridge/known-orders.ts'
import type { DraftOrder } from '../../payouts/batches.ts'
import { readAllOwed } from '../../payouts/chain.ts'
import type { AccountClaims } from '../../shillings/claims.ts'
import { spend } from '../../shillings/spend.ts'
import { openClaims } from './claims.ts'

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
