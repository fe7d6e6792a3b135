import type { Asset } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Sender } from '@nexus/actions/send-calls'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { depositCapitalCall } from './calls.ts'
import { describePool, type PoolDescription } from './describe-pool.ts'
import { planPayment, requireAmount } from './payment.ts'
import { capitalIdsOf } from './read.ts'
import { requireFairPrice } from './underpriced.ts'

/** Junior capital bears losses first, and earns more premium. */
export type Layer = 'junior' | 'senior'

/** @throws NexusError `bad-layer` */
export function requireLayer(layer: Layer): void {
  if (layer !== 'junior' && layer !== 'senior')
    throw inputError('bad-layer', `unknown layer "${layer}"; use one of: junior, senior`, { layer })
}

/** @throws NexusError `bad-amount`, `bad-layer`, `no-such-pool`, `underpriced`, `insufficient-balance`, `would-revert` */
export async function planDeposit(
  sender: Sender,
  {
    poolId,
    assets,
    layer,
    allowUnderpriced,
  }: { poolId: Hex; assets: bigint; layer: Layer; allowUnderpriced?: boolean | undefined },
): Promise<{ calls: PlannedCall[]; asset: Asset; pool: PoolDescription }> {
  requireAmount(assets, 'deposit')
  requireLayer(layer)
  const { network, account } = sender
  const pool = await describePool(network, poolId)
  const { asset } = pool
  if (pool.state === 'funding') await requireFairPrice(network, pool, allowUnderpriced)
  const call = depositCapitalCall(network.manifest, capitalIdsOf(poolId)[layer], assets, account.address)
  return { calls: await planPayment(sender, call, asset, assets), asset, pool }
}
