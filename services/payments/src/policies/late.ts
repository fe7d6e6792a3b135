/** A premium that arrives after its sale was declined. */

import { admit } from './admission.ts'
import { isRevoked } from './cancel.ts'
import { getPolicy } from './policies.ts'
import type { SellerDeps } from './premiums/deps.ts'
import type { Sale } from './premiums/sale-types.ts'
import { type Change, changeSale, policySales } from './premiums/sales.ts'
import type { Objection } from './reasons.ts'
import { boughtAmount, isBought, isLive } from './status.ts'
import { readTerms } from './terms.ts'

export const PAID_LATE = 'the payment arrived after the sale was declined'

/** It counts if it pays for exactly what her policy still lacks. A newer request to her phone then ends. Call it in a transaction. */
export function takeLatePremium({ store, clock }: Pick<SellerDeps, 'store' | 'clock'>, late: Sale): Change {
  const refund: Change = { state: 'refunding', reason: PAID_LATE, cause: 'paid-late' }
  const policy = late.policy ? getPolicy(store, late.policy) : undefined
  if (!policy) return refund
  const sales = policySales(store, policy.number)
  const revoked = sales.find(sale => sale.id === late.id && isRevoked(sale))
  if (revoked?.cause) return { ...refund, cause: revoked.cause }
  const open = sales.filter(sale => isLive(sale) && !isBought(sale))
  const isWanted =
    boughtAmount(sales) + late.sumAmount === policy.wantedAmount &&
    sales.at(-1)?.phoneKey === late.phoneKey &&
    open.every(({ state, payer }) => !payer && (state === 'new' || state === 'asked'))
  if (!isWanted) return refund
  const reason = 'she paid an earlier request'
  for (const sale of open)
    changeSale(store, sale, { state: 'declined', reason, cause: 'paid-late', told: 'declined' }, clock.nowMs())
  return { state: 'paid', cause: 'paid-late', totalAmount: policy.wantedAmount }
}

/** Her place and her cap were free for other sales in the meantime. @returns a check to run in the purchase's transaction */
export async function prepareLateCheck(deps: SellerDeps, sale: Sale): Promise<() => Objection | null> {
  const entry = deps.buyers.get(sale.payee)
  if (!entry) return () => ({ reason: 'paid-late', problem: PAID_LATE })
  const applicant = { person: entry.person, phone: entry.to }
  const { cover, sumAmount: addedAmount } = sale
  const terms = await readTerms(deps, applicant, cover)
  return () => {
    const verdict = admit(deps, {
      applicant,
      channel: 'self',
      cover,
      addedAmount,
      ignored: [sale],
      terms,
      catalogue: [],
    })
    return 'problem' in verdict ? { reason: verdict.reason, problem: PAID_LATE } : null
  }
}
