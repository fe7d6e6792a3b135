/** The calls by which a rail buys reinsurance. */

import { amountText } from '@nexus/actions/asset'
import { railTreasuryAbi } from '@nexus/chain/abi/RailTreasury'
import { approveCall } from '@nexus/chain/token'
import { buyCall } from '@nexus/cover/onchain/pools/calls'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { premiumOf } from '@nexus/cover/onchain/pools/shares'
import { findObstacle } from '@nexus/cover/resilience/layer-offers'
import { checkSale } from '@nexus/cover/sale/check-sale'
import { requireNoRefusal } from '@nexus/cover/sale/findings'
import { inputError } from '@nexus/kit/errors'
import { encodeFunctionData, type Hex } from 'viem'
import { type Call, encodeCall } from '../../call.ts'
import type { GovernedNetwork, Rail } from '../../contracts.ts'
import type { ActionOf } from './action.ts'
import { requireBudget, requireTime } from './limits.ts'

/**
 * A treasury cannot buy, so its timelock does: it holds the premium only within one transaction. The pool takes exactly what is
 * approved, so no allowance remains. The purchase needs the NVM's consent.
 * @throws NexusError `no-such-cover`, `no-layer`, a finding's code, and those of `requireBudget` and `requireTime`
 */
export async function planCeding(
  network: GovernedNetwork,
  rail: Rail,
  { coverId, assets }: ActionOf<'cede'>,
  reasonHash: Hex,
): Promise<Call[]> {
  const { manifest } = network
  const offer = await describeOffer(network, coverId)
  const { asset } = offer.pool
  const refuse = (why: string) => inputError('no-layer', `cannot buy the layer ${coverId}: ${why}`, { coverId })
  const obstacle = await findObstacle(network, rail.treasury, offer)
  if (obstacle) throw refuse(obstacle)
  if (assets > offer.capacityAssets) throw refuse(`it has only ${amountText(offer.capacityAssets, asset)} left`)
  const premiumAssets = premiumOf(assets, BigInt(offer.premiumPpm))
  await requireBudget(network, rail, premiumAssets, asset.address)
  await requireTime(network, rail, offer.saleEndsAt, "the layer's sale ends")
  requireNoRefusal((await checkSale(network, { coverId, sumInsuredAssets: assets })).findings)
  const args = [rail.timelock, premiumAssets, reasonHash] as const
  const approval = approveCall(asset.address, coverPoolsOf(manifest).address, premiumAssets)
  return [
    { to: rail.treasury, value: 0n, data: encodeFunctionData({ abi: railTreasuryAbi, functionName: 'spend', args }) },
    { to: asset.address, value: 0n, data: encodeFunctionData(approval) },
    encodeCall(buyCall(manifest, coverId, assets, rail.treasury)),
  ]
}
