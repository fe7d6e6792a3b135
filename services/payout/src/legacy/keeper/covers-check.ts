import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readMulticall } from '@nexus/runtime/rpc/multicall'

/**
 * Compares the covers that are known with the contracts' own state: a pool has locked what its open covers can still pay. It asks once
 * per pool, however many covers there are.
 */
export function createCoversCheck(chain: Chain, store: Store): (head: Head) => Promise<string[]> {
  /** The highest amount that open covers of each pool can still pay. Covers of the same terms are added up by the database. */
  function lockedByPool(): Map<Hex, bigint> {
    const locked = new Map<Hex, bigint>()
    const add = (pool: Hex, assets: bigint) => void locked.set(pool, (locked.get(pool) ?? 0n) + assets)
    for (const { pool, assets, n } of store.all<{ pool: Hex; assets: string; n: number }>(
      'SELECT pool, most_assets AS assets, count(*) AS n FROM covers WHERE look_at IS NOT NULL GROUP BY pool, most_assets',
    ))
      add(pool, BigInt(assets) * BigInt(n))
    for (const { pool, assets } of store.all<{ pool: Hex; assets: string }>(
      `SELECT pool, paid_assets AS assets FROM cover_payments JOIN covers USING (policy_id) WHERE look_at IS NOT NULL`,
    ))
      add(pool, -BigInt(assets))
    return locked
  }

  return async head => {
    const pools = store.all<{ pool: Hex }>('SELECT pool FROM cover_pools ORDER BY pool').map(({ pool }) => pool)
    const amounts = await readMulticall<bigint>(
      chain,
      head,
      pools.map(pool => ({ address: pool, abi: riskPoolAbi, functionName: 'lockedAssets' })),
    )
    const locked = lockedByPool()
    const missing: string[] = []
    pools.forEach((pool, n) => {
      const [actual, known] = [amounts[n], locked.get(pool) ?? 0n]
      if (actual !== undefined && actual !== known)
        missing.push(`covers of pool ${pool}, which has locked ${actual} of its assets and not ${known}`)
    })
    const unreadable = pools.find((_, n) => amounts[n] === undefined)
    if (missing.length === 0 && unreadable)
      throw tryAgainError('pool-unreadable', `pool ${unreadable} does not say what it has locked`, { pool: unreadable })
    return missing
  }
}
