/** All that a bridge checks because others can write its book. */

import type { Order } from '../../formats/orders/order.ts'
import { applyDecisions } from '../../payouts/payout-decisions.ts'
import { createPayeeGuard, type GuardDeps, type PayeeVerdict } from '../../people/payees/guard.ts'
import type { IndexedVault } from '../../people/vault/types.ts'
import { whyOutdated } from '../../policies/other-books/payouts.ts'
import { createOrderVerifier, type VerifierDeps } from './genuine-orders.ts'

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
