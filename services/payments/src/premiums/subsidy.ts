import { parseMoney } from '../currency.ts'
import type { SellerDeps } from './deps.ts'
import { deriveRecipientId, isRegistered, phoneKeyOf } from './person.ts'
import { findSales, isEnded } from './sales.ts'

export { openSubsidyMigration } from '../book/bridge-tables.ts'

/** Whether the shop sells sponsored offers. */
export const isSubsidyOpen = ({ store, config }: Pick<SellerDeps, 'store' | 'config'>): boolean =>
  config.maxSubsidised === undefined &&
  (config.shop?.sponsored ??
    store.get("SELECT setting FROM earlier_defaults WHERE setting = 'shop.sponsored'") !== undefined)

/**
 * INV-PREM-6: how much more a person may insure with a sponsor's help. All covers of her ID or number count until their periods end.
 * @returns null if the seller has set no cap
 */
export async function subsidyLeft(deps: SellerDeps, person: string, phone: string): Promise<bigint | null> {
  const { store, buyers, offers, config, currency } = deps
  if (config.maxSubsidised === undefined) return null
  if (!isRegistered(person)) return 0n
  let left = parseMoney(config.maxSubsidised, currency)
  const sales = findSales(
    store,
    'recipientId = ? OR phoneKey = ?',
    deriveRecipientId(deps, person),
    phoneKeyOf(buyers, phone),
  )
  for (const sale of sales.filter(one => !isEnded(one))) {
    const { subsidy, windowEndsAt, pool } = await offers.recent(sale.cover)
    if (subsidy && pool.readAt < windowEndsAt) left -= sale.sumAmount
  }
  return left > 0n ? left : 0n
}
