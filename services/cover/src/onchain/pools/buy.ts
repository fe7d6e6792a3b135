import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { OfferCheck } from '../../sale/check-offer.ts'
import { checkSale } from '../../sale/check-sale.ts'
import { type Overrides, requireNoRefusal } from '../../sale/findings.ts'
import type { DistributionTerms } from '../../terms/distribution/list.ts'
import type { Asset } from '../asset.ts'
import { preparation } from '../distribution/calls.ts'
import { findDistribution } from '../distribution/read.ts'
import type { PlannedCall } from '../planned-call.ts'
import type { Readable } from '../reading.ts'
import type { Sender } from '../send-calls.ts'
import { buyCall, buyManyCall } from './calls.ts'
import { planPayment, requireAmount } from './payment.ts'
import { assetOfPool, coverAt, poolIdOf } from './read.ts'
import { premiumOf, subsidyOf } from './shares.ts'
import { readSubsidy } from './subsidy.ts'
import { readPoolsVersion } from './version.ts'

/** Each costs about 30,000 gas, and a transaction can have 2^24. */
export const MAX_MEMBERS = 500

export interface Purchase {
  coverId: Hex
  sumInsuredAssets: bigint
  /** The account that payouts go to, or a list of households that share them. */
  insured: Address | DistributionTerms
  overrides: Overrides
}

/** In base units of the pool's token. */
export interface Price {
  /** The whole premium. */
  premiumAssets: bigint
  /** The part of it that a sponsor pays. */
  subsidyAssets: bigint
  /** The rest, which the buyer approves and pays. */
  priceAssets: bigint
}

export interface PlannedPurchase extends Price, OfferCheck {
  calls: PlannedCall[]
  asset: Asset
  holder: Address
}

/**
 * @throws NexusError `bad-amount`, `no-such-pool`, `no-such-cover`, `insufficient-balance`, `would-revert`, a finding's code; for a
 * list also `no-distributions`, `other-asset`, `claims-end-early`
 */
export async function planPurchase(sender: Sender, purchase: Purchase): Promise<PlannedPurchase> {
  const { network } = sender
  const { coverId, sumInsuredAssets, insured, overrides } = purchase
  requireAmount(sumInsuredAssets, 'sum insured')
  const asset = await assetOfPool(network, poolIdOf(coverId))
  const { offer } = await coverAt(network, coverId)
  const checked = await checkSale(network, { coverId, sumInsuredAssets })
  requireNoRefusal(checked.findings, overrides)
  const { holder, calls } =
    typeof insured === 'string' ? { holder: insured, calls: [] } : await planList(network, insured, asset, offer.to)
  const price = await readPrice(network, coverId, premiumOf(sumInsuredAssets, BigInt(offer.premiumPpm)))
  const buy = buyCall(network.manifest, coverId, sumInsuredAssets, holder)
  return {
    calls: [...calls, ...(await planPayment(sender, buy, asset, price.priceAssets))],
    asset,
    holder,
    ...price,
    ...checked,
  }
}

async function readPrice(network: Readable, coverId: Hex, premiumAssets: bigint): Promise<Price> {
  const subsidyAssets = subsidyOf(premiumAssets, (await readSubsidy(network, coverId))?.bps ?? 0)
  return { premiumAssets, subsidyAssets, priceAssets: premiumAssets - subsidyAssets }
}

/** One of many holders for whom a cooperative buys. */
export interface Member {
  holder: Address
  /** In base units of the pool's token. */
  sumInsuredAssets: bigint
}

export interface PlannedGroupPurchase extends Price, OfferCheck {
  calls: PlannedCall[]
  asset: Asset
  /** Of all members together. */
  sumInsuredAssets: bigint
}

/**
 * Buys for all members in one transaction, or for none. Each holds a cover of its own.
 * @throws NexusError `bad-members`, `not-supported`, and those of `planPurchase`
 */
export async function planGroupPurchase(
  sender: Sender,
  { coverId, members, overrides }: { coverId: Hex; members: readonly Member[]; overrides: Overrides },
): Promise<PlannedGroupPurchase> {
  const { network } = sender
  requireMembers(members)
  const asset = await assetOfPool(network, poolIdOf(coverId))
  const { offer } = await coverAt(network, coverId)
  if ((await readPoolsVersion(network)) === 1)
    throw inputError(
      'not-supported',
      'this chain has pools of the first version, which sell to one holder at a time: buy for each member, or for a list of households',
    )
  const sums = members.map(member => member.sumInsuredAssets)
  const sumInsuredAssets = sums.reduce((total, sum) => total + sum)
  const checked = await checkSale(network, { coverId, sumInsuredAssets })
  requireNoRefusal(checked.findings, overrides)
  // Each member's premium is rounded up by itself.
  const premiumAssets = sums.reduce((total, sum) => total + premiumOf(sum, BigInt(offer.premiumPpm)), 0n)
  const price = await readPrice(network, coverId, premiumAssets)
  const holders = members.map(({ holder }) => holder)
  const buy = buyManyCall(network.manifest, coverId, sums, holders)
  return {
    calls: await planPayment(sender, buy, asset, price.priceAssets),
    asset,
    sumInsuredAssets,
    ...price,
    ...checked,
  }
}

function requireMembers(members: readonly Member[]): void {
  if (members.length === 0 || members.length > MAX_MEMBERS)
    throw inputError(
      'bad-members',
      `one purchase takes 1 to ${MAX_MEMBERS} members, and there are ${members.length}: divide more among several purchases, or buy for a list of households`,
      { members: members.length, max: MAX_MEMBERS },
    )
  const seen = new Set<string>()
  for (const [index, { holder, sumInsuredAssets }] of members.entries()) {
    requireAmount(sumInsuredAssets, `sum insured of member ${index}:`)
    if (seen.has(holder.toLowerCase()))
      throw inputError('bad-members', `${holder} is a member twice: add its sums up in one entry`, { member: index })
    seen.add(holder.toLowerCase())
  }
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
