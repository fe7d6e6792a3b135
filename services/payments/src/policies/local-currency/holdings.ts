import type { Store } from '@nexus/runtime/database/sqlite'
import type { Address, Hex } from 'viem'
import { findSales, total } from '../premiums/sales.ts'
import { isBought } from '../status.ts'
import { findPolicyRate, type OfferRate, type PolicyKey } from './offer-rates.ts'

/** What an account has bought of one offer, with top-ups. */
export interface Holding extends PolicyKey {
  holder: Address
  /** `holder` is her group's account. */
  isInGroup: boolean
  asset: Address
  currency: string
  sumAmount: bigint
  sumAssets: bigint
  /** Undefined if it is paid at the day's rate. */
  rate: OfferRate | undefined
}

/** Oldest first. An offer that she only tried to buy has sums of 0. */
export function listHoldings(store: Store, recipientId: Hex): Holding[] {
  const sales = findSales(store, 'recipientId = ? ORDER BY sinceMs, id', recipientId)
  return [...new Map(sales.map(sale => [sale.cover, sale])).values()].map(
    ({ cover, holder, groupId, asset, currency }) => {
      const bought = sales.filter(sale => sale.cover === cover && isBought(sale))
      return {
        cover,
        recipientId,
        holder,
        isInGroup: Boolean(groupId),
        asset,
        currency,
        sumAmount: total(bought, 'sumAmount'),
        sumAssets: total(bought, 'sumAssets'),
        rate: findPolicyRate(store, { cover, recipientId }),
      }
    },
  )
}
