import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { DistributionTerms } from '../../terms/distribution/list.ts'
import type { Asset } from '../asset.ts'
import { preparation } from '../distribution/calls.ts'
import { findDistribution } from '../distribution/read.ts'
import type { PlannedCall } from '../planned-call.ts'
import type { Readable } from '../reading.ts'
import type { Sender } from '../send-calls.ts'
import { buyCall } from './calls.ts'
import { requireWithinBonds } from './exposure.ts'
import { planPayment, requireAmount } from './payment.ts'
import { assetOfPool, coverAt, poolIdOf } from './read.ts'
import { premiumOf } from './shares.ts'

export interface Purchase {
  coverId: Hex
  sumInsuredAssets: bigint
  /** The account that payouts go to, or a list of households that share them. */
  insured: Address | DistributionTerms
  beyondBonds: boolean
}

export interface PlannedPurchase {
  calls: PlannedCall[]
  asset: Asset
  holder: Address
  premiumAssets: bigint
}

/**
 * @throws NexusError `bad-amount`, `no-such-pool`, `no-such-cover`, `plans-exceed-bonds`, `insufficient-balance`, `would-revert`; for a
 * list also `no-distributions`, `other-asset`, `claims-end-early`
 */
export async function planPurchase(sender: Sender, purchase: Purchase): Promise<PlannedPurchase> {
  const { network } = sender
  const { coverId, sumInsuredAssets, insured, beyondBonds } = purchase
  requireAmount(sumInsuredAssets, 'sum insured')
  const asset = await assetOfPool(network, poolIdOf(coverId))
  const { offer } = await coverAt(network, coverId)
  if (!beyondBonds) await requireWithinBonds(network, asset, BigInt(coverId), sumInsuredAssets)
  const { holder, calls } =
    typeof insured === 'string' ? { holder: insured, calls: [] } : await planList(network, insured, asset, offer.to)
  const premiumAssets = premiumOf(sumInsuredAssets, BigInt(offer.premiumPpm))
  const buy = buyCall(network.manifest, coverId, sumInsuredAssets, holder)
  return { calls: [...calls, ...(await planPayment(sender, buy, asset, premiumAssets))], asset, holder, premiumAssets }
}

/** Opens the list on chain. Until then its holder looks like any unused account, and a keeper cannot tell that it lacks the list. */
async function planList(network: Readable, list: DistributionTerms, asset: Asset, windowEndsAt: number) {
  if (!isAddressEqual(asset.address, list.asset))
    throw inputError('other-asset', `the list shares the token ${list.asset}, and the pool pays ${asset.address}`, {
      asset: asset.address,
    })
  if (list.claimsEndAt <= windowEndsAt)
    throw inputError(
      'claims-end-early',
      `the claims of the list end at ${formatUtcSeconds(list.claimsEndAt)}, before the cover can pay: they must end well after ${formatUtcSeconds(windowEndsAt)}`,
      { claimsEndAt: list.claimsEndAt, windowEndsAt },
    )
  const distribution = await findDistribution(network, list)
  const calls = preparation(network, list, distribution, { waiting: 0n, collected: 0n, unclaimed: 0n })
  return { holder: distribution.holder, calls }
}
