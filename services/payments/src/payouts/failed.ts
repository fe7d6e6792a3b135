/** The payouts on chain that did not arrive, and whose money no later order has taken up. It reads only the book. */
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import type { OpenVault } from '../people/vault/types.ts'
import { findRefusal } from '../policies/local-currency/account-orders.ts'
import type { Payment } from '../store/ledger.ts'
import { orderOf } from '../store/orders.ts'
import { refusalCause } from '../transfers/connections/failure.ts'
import type { FailureCause } from '../transfers/connections/failure-causes.ts'
import { PASSING } from './refusals.ts'

export interface FailedPayout extends Payment {
  currency: string
  cause: FailureCause
  /** Its money is back on chain, so it can be ordered again. */
  isBack: boolean
  /** `suspect`: it stops her payouts until it is corrected or retried. `changed`: she has another one by now. */
  numberIs: 'fine' | 'suspect' | 'changed'
}

type Row = Payment & { orderId: Hex; currency: string }

/** By person: her last import that pays in place of a refused payment. */
const findRetries = (store: Store): Map<string, number> =>
  new Map(
    store
      .all<Pick<Payment, 'person' | 'import'>>(
        'SELECT person, import FROM payments JOIN payout_orders ON paymentId = id WHERE replaces IS NOT NULL ORDER BY import',
      )
      .map(one => [one.person, one.import]),
  )

/** Oldest first. It leaves out erased people, and orders that never reached the chain. */
export function listFailedPayouts(store: Store, vault: Pick<OpenVault, 'entries'>): FailedPayout[] {
  const rows = store.all<Row>(
    `SELECT payments.*, orderId, currency FROM payments JOIN payout_orders ON paymentId = id JOIN imports ON number = import
     WHERE state = 'refused' AND isOpened = 1 AND id NOT IN (SELECT replaces FROM payments WHERE replaces IS NOT NULL)
     ORDER BY import, row`,
  )
  const retries = rows.length > 0 ? findRetries(store) : undefined
  return rows.flatMap(({ orderId, ...payment }): FailedPayout[] => {
    const { person, destination } = payment
    const isBack = (orderOf(store, orderId)?.state ?? 'returned') === 'returned'
    // One order takes up all of her money that is back, and names only one of its payments.
    if (person === '' || (isBack && (retries?.get(person) ?? 0) > payment.import)) return []
    const reason = findRefusal(store, orderId) ?? payment.reason
    const cause = refusalCause(reason)
    if (PASSING.includes(cause)) return [{ ...payment, reason, cause, isBack, numberIs: 'fine' }]
    const numberIs = vault.entries(person).at(-1)?.to === destination ? 'suspect' : 'changed'
    return [{ ...payment, reason, cause, isBack, numberIs }]
  })
}
