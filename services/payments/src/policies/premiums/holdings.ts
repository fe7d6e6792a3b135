import type { Hex } from 'viem'
import { ROUNDING_ASSETS } from '../local-currency/amounts.ts'
import { findSingleHolders } from '../single-orders/single-covers.ts'
import type { SellerDeps } from './deps.ts'
import { findUnclaimed, recoverBatches } from './groups/recover.ts'
import type { Sale } from './sale-types.ts'

/** The sales whose buyers hold their covers. A database that was restored from a backup does not know its last purchases. */
export async function findInsured(deps: SellerDeps, cover: Hex, sales: readonly Sale[]): Promise<Set<Sale>> {
  const { members = [], singles = [] } = Object.groupBy(sales, sale => (sale.groupId ? 'members' : 'singles'))
  if (members.length > 0) await recoverBatches(deps, cover)
  const enrolled = members.filter(sale => {
    const unclaimed = findUnclaimed(deps.store, sale)
    return unclaimed && unclaimed.assets + ROUNDING_ASSETS >= sale.sumAssets
  })
  return new Set([...enrolled, ...(await findSingleHolders(deps, cover, singles))])
}
