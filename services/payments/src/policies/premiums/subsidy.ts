import { parseMoney } from '../../formats/currency.ts'
import { bookNowMs } from '../../store/calendar.ts'
import { type OtherStanding, readOtherStanding } from '../other-books/sales.ts'
import { findRelations } from '../relations.ts'
import { isLive } from '../status.ts'
import { readTerms, type Terms } from '../terms.ts'
import type { SellerDeps } from './deps.ts'
import { isRegistered } from './person.ts'
import type { Sale } from './sale-types.ts'
import { policySales } from './sales.ts'

/** Whether the shop sells sponsored offers. */
export const isSubsidyOpen = ({ store, config }: Pick<SellerDeps, 'store' | 'config'>): boolean =>
  config.maxSubsidised === undefined &&
  (config.shop?.sponsored ??
    store.get("SELECT setting FROM earlier_defaults WHERE setting = 'shop.sponsored'") !== undefined)

/**
 * INV-PREM-6: how much more a person may insure with a sponsor's help. Her sales count until their periods end.
 * @param otherAmount what counts in the books of other generations
 * @returns null if the seller has set no cap
 */
export function capLeft(
  { config, currency }: SellerDeps,
  person: string,
  sales: readonly Sale[],
  terms: Terms,
  otherAmount = 0n,
): bigint | null {
  if (config.maxSubsidised === undefined) return null
  if (!isRegistered(person)) return 0n
  let left = parseMoney(config.maxSubsidised, currency) - otherAmount
  for (const sale of sales) {
    const { subsidy, windowEndsAt, pool } = terms(sale.cover)
    if (subsidy && pool.readAt < windowEndsAt) left -= sale.sumAmount
  }
  return left > 0n ? left : 0n
}

export function sumSponsored({ store, clock }: SellerDeps, { covers }: OtherStanding): bigint {
  return covers
    .filter(({ offer }) => offer.subsidyBps > 0 && bookNowMs(store, clock.nowMs()) < offer.endsAt * 1_000)
    .reduce((sum, { sumAmount }) => sum + sumAmount, 0n)
}

/** The same for all covers of her ID, number and national ID. */
export async function subsidyLeft(deps: SellerDeps, person: string, phone: string): Promise<bigint | null> {
  if (deps.config.maxSubsidised === undefined) return null
  const terms = await readTerms(deps, { person, phone })
  const sales = findRelations(deps, { person, phone }).hers.flatMap(({ number }) => policySales(deps.store, number))
  return capLeft(
    deps,
    person,
    sales.filter(isLive),
    terms,
    sumSponsored(deps, readOtherStanding(deps, { person, phone })),
  )
}
