import { readReference } from '@nexus/cover/runs/order'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals } from '../../formats/currency.ts'
import { eachOrderIn } from '../../store/orders.ts'
import { shortAmount } from './amounts.ts'
import { listOfferRates, type PolicyKey } from './offer-rates.ts'
import { policyMoney } from './policy-money.ts'

/** The policies whose confirmed payment of today's value has left at least one unit of their currency to order. */
export function listRests(store: Store): (PolicyKey & { restAmount: bigint })[] {
  const rates = new Map(listOfferRates(store).map(rate => [rate.reference, rate]))
  const short = new Map<string, PolicyKey>()
  for (const { order } of rates.size > 0 ? eachOrderIn(store, 'paid') : []) {
    const rate = rates.get(readReference(order))
    if (rate && shortAmount([order], rate) > 0n)
      short.set(rate.cover + order.recipientId, { cover: rate.cover, recipientId: order.recipientId })
  }
  return [...short.values()].flatMap(policy => {
    const { restAmount, currency } = policyMoney(store, policy)
    return restAmount > 0n && restAmount >= 10n ** BigInt(currencyDecimals(currency)) ? { ...policy, restAmount } : []
  })
}
