/** All that a bridge checks because others can write its book. */
import type { Hex } from 'viem'
import { setAlarm } from '../fiat-bridge/alarms.ts'
import type { Order } from '../fiat-bridge/order.ts'
import { createOrderVerifier } from './genuine-orders.ts'
import { createPayeeGuard, type GuardDeps, type PayeeVerdict } from './guard.ts'
import { applyDecisions } from './payout-decisions.ts'

export function guardBook(deps: GuardDeps & { provider: Hex }) {
  const payees = createPayeeGuard(deps)
  let unsigned = 0
  return {
    ...createOrderVerifier(deps),
    anchorPurchase: payees.anchorPurchase,
    async beginPass(): Promise<void> {
      unsigned = 0
      await payees.follow()
      await applyDecisions(deps)
    },
    checkPayee(order: Pick<Order, 'recipientId' | 'payee'>): PayeeVerdict {
      const verdict = payees.check(order)
      if (verdict.kind === 'unsigned') unsigned++
      return verdict
    },
    endPass(): void {
      const message = `${unsigned} orders wait, because the approver has not signed their changed payees`
      setAlarm({ account: deps.provider }, 'payee-unsigned', unsigned > 0 ? message : null)
    },
  }
}
