import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { endCall } from './calls.ts'
import { describePool, type PoolDescription } from './describe-pool.ts'
import { coverPoolsOf } from './read.ts'

/** When the manager ended a pool early, in unix seconds. Null if it did not. */
export async function readEarlyEnd({ client, manifest }: Readable, poolId: Hex): Promise<number | null> {
  const [ended] = await withChainErrors(() =>
    readEvents(client, {
      ...coverPoolsOf(manifest),
      eventName: 'PoolEnded',
      args: { poolId: BigInt(poolId) },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    } as const),
  )
  return ended ? Number(ended.args.endsAt) : null
}

/**
 * Plans the manager's end of a pool's deposits and sales. There is no call if they have ended already.
 * @throws NexusError `no-such-pool`, `not-manager`
 */
export async function planPoolEnd(
  network: Readable,
  poolId: Hex,
  account: Address,
): Promise<{ calls: PlannedCall[]; pool: PoolDescription }> {
  const pool = await describePool(network, poolId)
  const { manager } = pool
  if (!isAddressEqual(manager, account))
    throw inputError('not-manager', `only its seller, ${manager}, can end pool ${poolId}: use that account`, {
      poolId,
      manager,
    })
  return { calls: pool.state === 'ended' ? [] : [endCall(network.manifest, poolId)], pool }
}
