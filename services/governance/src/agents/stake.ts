import type { Readable } from '@nexus/actions/reading'
import { type PoolDescription, readDeposits, readShareHolding } from '@nexus/cover/onchain/pools/describe-pool'
import { type Address, isAddressEqual } from 'viem'

/** Whether the agent's account manages a pool, has capital in it, or gets a share of its premiums. Its other accounts are unknown. */
export async function isAgentsPool(network: Readable, pool: PoolDescription, agent: Address): Promise<boolean> {
  const [{ juniorAssets, seniorAssets }, share] = await Promise.all([
    readDeposits(network, pool.poolId, agent),
    readShareHolding(network, pool, agent),
  ])
  return isAddressEqual(pool.manager, agent) || juniorAssets + seniorAssets > 0n || share !== null
}
