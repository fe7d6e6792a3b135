/** All that a bridge checks because others can write its book. */
import { createOrderVerifier, type VerifierDeps } from './genuine-orders.ts'
import { createPayeeGuard, type GuardDeps } from './guard.ts'
import { applyDecisions } from './payout-decisions.ts'

export function guardBook(deps: GuardDeps & VerifierDeps) {
  const payees = createPayeeGuard(deps)
  const orders = createOrderVerifier(deps)
  return {
    ...orders,
    anchorPurchase: payees.anchorPurchase,
    anchorOrders: payees.anchorOrders,
    checkPayee: payees.check,
    async beginPass(): Promise<void> {
      await payees.follow()
      await applyDecisions({ ...deps, isGenuine: orders.isGenuine })
    },
  }
}
