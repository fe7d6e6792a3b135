import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { receiptCodeOf } from '../../formats/orders/receipt-code.ts'
import { heardOf } from '../../store/heard.ts'
import { type Doubt, findDoubt } from '../../store/holds.ts'
import { explainFailure } from '../../transfers/connections/failure.ts'
import type { FailureCause } from '../../transfers/connections/failure-causes.ts'
import { findRefusal } from '../local-currency/account-orders.ts'
import type { PolicyOrder } from '../local-currency/policy-money.ts'

/** An order, with what the provider said of it. */
export interface Payout extends PolicyOrder {
  /** Unix seconds. */
  at: number
  /** The provider's. */
  receipt: string
  /** Of a line's public receipt. Empty for a single order, whose block the book does not keep. */
  code: string
  /** Why it came back, in the provider's or the bridge's words. */
  reason: string
  failure: FailureCause
  doubt: Doubt | undefined
}

export function findReceiptCode(store: Store, orderId: Hex): string {
  const row = store.get<{ opened_block: number; line: number }>(
    'SELECT opened_block, line FROM fiat_orders JOIN fiat_runs USING (run_id) WHERE order_id = ?',
    orderId,
  )
  return row ? receiptCodeOf(BigInt(row.opened_block), orderId, row.line) : ''
}

export function readPayout(store: Store, order: PolicyOrder, machineMs = Date.now()): Payout {
  const { paymentId, orderId, state, since } = order
  const answer = heardOf(store, paymentId).find(({ said }) => said === 'settled' || said === 'booked')
  const refusal = findRefusal(store, orderId)
  const said = store.get<{ reason: string | null }>('SELECT reason FROM payments WHERE id = ?', paymentId)?.reason
  const reason = state === 'returned' ? (refusal ?? said ?? '') : ''
  return {
    ...order,
    // The chain confirms a payment days after she got it.
    at: (state === 'paid' && Date.parse(answer?.day ?? '') / 1_000) || since,
    receipt: answer?.receipt ?? '',
    code: findReceiptCode(store, orderId),
    reason,
    failure: refusal ? 'account-setup' : explainFailure(reason).cause,
    doubt: state === 'returned' ? undefined : findDoubt(store, orderId, machineMs),
  }
}
