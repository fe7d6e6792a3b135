/** All that a bridge checks because others can write its book. */

import type { Order } from '../fiat-bridge/order.ts'
import type { IndexedVault } from '../fiat-bridge/vault-types.ts'
import { whyOutdated } from '../other-books/payouts.ts'
import { createOrderVerifier, type VerifierDeps } from './genuine-orders.ts'
import { createPayeeGuard, type GuardDeps, type PayeeVerdict } from './guard.ts'
import { applyDecisions } from './payout-decisions.ts'

export function guardBook(deps: GuardDeps & VerifierDeps & { vault: IndexedVault }) {
  const payees = createPayeeGuard(deps)
  const orders = createOrderVerifier(deps)
  return {
    ...orders,
    anchorPurchase: payees.anchorPurchase,
    anchorOrders: payees.anchorOrders,
    checkPayee(order: Pick<Order, 'recipientId' | 'payee'>): PayeeVerdict {
      const verdict = payees.check(order)
      const problem = verdict.kind !== 'refused' && whyOutdated({ store: deps.store, buyers: deps.vault }, order.payee)
      return problem ? { kind: 'refused', problem } : verdict
    },
    async beginPass(): Promise<void> {
      await payees.follow()
      await applyDecisions({ ...deps, isGenuine: orders.isGenuine })
    },
  }
}
