/** Whether a pool has the capital for its group, whose cover is sold only whole. */
import type { Readable } from '@nexus/actions/reading'
import type { PoolDescription } from '../pools/describe-pool.ts'
import { coverIdOf } from '../pools/read.ts'
import { findGroup } from './read.ts'

const ONE_BPS = 10_000n

/** Returns the capital that the pool lacks to insure the shared limit. It is 0 without a group, and once the pool has ended. */
export async function readLackingCapital(
  network: Readable,
  { poolId, state, capitalAssets }: Pick<PoolDescription, 'poolId' | 'state' | 'capitalAssets'>,
): Promise<bigint> {
  const group = state === 'ended' ? null : await findGroup(network, coverIdOf(poolId, 0))
  if (!group) return 0n
  const maxBps = BigInt(group.cover.offer.maxBps)
  const neededAssets = maxBps === 0n ? 0n : (group.limitAssets * ONE_BPS + maxBps - 1n) / maxBps
  return neededAssets > capitalAssets ? neededAssets - capitalAssets : 0n
}
