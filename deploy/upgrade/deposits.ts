/** What a bridge has in the escrows of its generation. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import {
  ordersAt,
  readEach,
  readProviderDeposit,
  toMulticalls,
  withdrawCall,
} from '@nexus/payments/store/onchain/contract'
import { knownOrders } from '@nexus/payments/store/onchain/known-orders'
import { type Address, encodeFunctionData, isAddressEqual } from 'viem'
import type { DeployedNetwork } from '../network/network.ts'
import { readRuns } from './work.ts'

interface Owner {
  provider: Address
  asset: Address
}

export interface Withdrawal {
  calls: PlannedCall[]
  assets: bigint
}

const isOf = (owner: Owner, { provider, asset }: Owner) =>
  isAddressEqual(provider, owner.provider) && isAddressEqual(asset, owner.asset)

async function releaseOrders(network: DeployedNetwork, owner: Owner): Promise<Withdrawal> {
  const { abi } = ordersAt(network.manifest)
  const paid = (await knownOrders(network)).filter(({ state, order }) => state === 'paid' && isOf(owner, order))
  const progress = await readEach(
    network,
    'progressOf',
    paid.map(one => one.orderId),
  )
  const hasBond = progress.map(([, isBonded]) => isBonded)
  const orders = paid.filter((_, n) => hasBond[n]).map(one => one.order)
  const data = orders.map(order => encodeFunctionData({ abi, functionName: 'releaseBond', args: [order] }))
  return {
    calls: toMulticalls(network.manifest, data, count => `release ${count} bonds`),
    assets: orders.reduce((sum, { assets }) => sum + assets, 0n),
  }
}

async function releaseRuns(network: DeployedNetwork, owner: Owner, address: Address): Promise<Withdrawal> {
  const runs = (await readRuns(network)).filter(({ run, progress }) => progress.heldAssets > 0n && isOf(owner, run))
  return {
    calls: runs.map(({ run }) => ({
      label: 'release a bond',
      address,
      abi: payoutRunsAbi,
      functionName: 'releaseBond',
      args: [run],
    })),
    assets: runs.reduce((sum, { progress }) => sum + progress.heldAssets, 0n),
  }
}

/**
 * The provider's calls that take it all out.
 * @param withBonds also those that a stopped bridge has not released. The generation must then have no work
 */
export async function planWithdrawal(network: DeployedNetwork, owner: Owner, withBonds = true): Promise<Withdrawal> {
  const { manifest } = network
  const whole: Withdrawal = { calls: [], assets: 0n }
  for (const [escrow, release] of [
    [manifest.fiatOrders, releaseOrders],
    [manifest.payoutRuns, releaseRuns],
  ] as const) {
    if (!escrow) continue
    const bonds = withBonds ? await release(network, owner, escrow) : { calls: [], assets: 0n }
    const assets = bonds.assets + (await readProviderDeposit(network, owner.asset, owner.provider, escrow))
    if (assets > 0n) whole.calls.push(...bonds.calls, withdrawCall(manifest, owner.asset, assets, escrow))
    whole.assets += assets
  }
  return whole
}
