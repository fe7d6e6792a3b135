/** What the sponsor of an offer can do: fill its budget, name the seller, and take back what is not spent. */

import type { Asset } from '@nexus/actions/asset'
import { createClientReader } from '@nexus/actions/client-reader'
import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { inputError, NexusError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readRulesVersion } from '@nexus/runtime/pools/terms'
import { readPoolsVersion } from '@nexus/runtime/pools/version'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { fundSubsidyCall, withdrawSubsidyCall } from './calls.ts'
import { readCoverLedger, type Subsidy } from './ledger.ts'
import { planPayment, requireAmount } from './payment.ts'
import { coverAt, coverIdsOf, coverPoolsOf, poolIdOf, viewOfferPool } from './read.ts'

/** Null if the offer has no sponsor. */
export async function readSubsidy(network: Readable, coverId: Hex): Promise<Subsidy | null> {
  const [cover, version] = await Promise.all([coverAt(network, coverId), readPoolsVersion(network)])
  return (await readCoverLedger(network, coverId, cover, version)).subsidy
}

async function readSponsored(network: Readable, coverId: Hex) {
  const [pool, { offer }, subsidy] = await Promise.all([
    viewOfferPool(network, poolIdOf(coverId)),
    coverAt(network, coverId),
    readSubsidy(network, coverId),
  ])
  if (!subsidy)
    throw inputError('no-sponsor', `the offer of cover ${coverId} has no sponsor: only a pool's file can name one`, {
      coverId,
    })
  return { pool, offer, subsidy, saleEndsAt: Math.min(offer.from - offer.waitingSeconds, pool.endsAt) }
}

export interface PlannedFunding {
  calls: PlannedCall[]
  asset: Asset
  seller: Address
  /** The sponsor's part of each premium. */
  subsidyBps: number
  /** The budget afterwards. */
  budgetAssets: bigint
  /** What the sponsor should know before it pays, a sentence each. */
  warnings: string[]
}

async function readSponsorWarnings({ client, manifest }: Readable, cancelFeeBps: number): Promise<string[]> {
  const transfer =
    'A holder can transfer its cover. The payout then goes to somebody whom you did not mean to subsidise'
  if (cancelFeeBps === 0 || cancelFeeBps >= 10_000) return [transfer]
  const reader = createClientReader(client)
  const products = await reader.read<Address>({ ...coverPoolsOf(manifest), functionName: 'products' })
  if ((await readRulesVersion(reader, products)) >= 3) return [transfer]
  return [
    transfer,
    `These pools are of an earlier release: each cancellation costs your budget ${cancelFeeBps / 100} % of its subsidy. Fund it in steps`,
  ]
}

/**
 * @param funding.assets may be 0, to change only the seller
 * @param funding.seller by default, the one that is named already
 * @throws NexusError `no-such-cover`, `no-sponsor`, `no-seller`, `bad-seller`, `sale-closed`, `bad-amount`, `insufficient-balance`,
 * `would-revert`
 */
export async function planFunding(
  sender: Sender,
  funding: { coverId: Hex; assets: bigint; seller: Address | undefined },
): Promise<PlannedFunding> {
  const { network } = sender
  const { coverId, assets } = funding
  if (assets !== 0n || !funding.seller) requireAmount(assets, 'budget')
  const { pool, offer, subsidy, saleEndsAt } = await readSponsored(network, coverId)
  if (pool.now >= saleEndsAt)
    throw inputError(
      'sale-closed',
      `the sale of cover ${coverId} ended on ${formatUtcSeconds(saleEndsAt)}, so a budget would subsidise nothing`,
      { coverId, saleEndsAt },
    )
  const seller = funding.seller ?? subsidy.seller
  if (!seller)
    throw refusal('no-seller', 'no seller is named yet, who may spend the budget', {}, [
      byInput('name that account with', 'seller'),
    ])
  if (pool.isManagerSeller && !isAddressEqual(seller, pool.manager))
    throw inputError('bad-seller', `only ${pool.manager} can buy from this pool: name that account as the seller`, {
      manager: pool.manager,
    })
  const call = fundSubsidyCall(network.manifest, coverId, seller, assets)
  const calls = await planPayment(sender, call, pool.asset, assets)
  const warnings = await readSponsorWarnings(network, offer.cancelFeeBps)
  return {
    calls,
    warnings,
    asset: pool.asset,
    seller,
    subsidyBps: subsidy.bps,
    budgetAssets: subsidy.budgetAssets + assets,
  }
}

/** The offers of a pool that an account sponsors. @throws NexusError `no-sponsor` */
async function listSponsored({ network, account }: Sender, poolId: Hex) {
  const pool = await viewOfferPool(network, poolId)
  const offers = []
  for (const coverId of coverIdsOf(pool)) {
    const subsidy = await readSubsidy(network, coverId)
    if (subsidy && isAddressEqual(subsidy.sponsor, account.address)) offers.push({ coverId, subsidy })
  }
  if (offers.length > 0) return { pool, offers }
  throw inputError(
    'no-sponsor',
    `${account.address} sponsors no offer of pool ${poolId}: sign as the sponsor that its file names`,
    { poolId },
  )
}

/**
 * Fills the budget of each offer of the sender in a pool up to `budgetAssets`, so a repeat sends only what is missing. It leaves out offers
 * whose sale has ended.
 * @throws NexusError as `planFunding`
 */
export async function planPoolFunding(
  sender: Sender,
  { poolId, budgetAssets, seller }: { poolId: Hex; budgetAssets: bigint; seller: Address | undefined },
) {
  const { pool, offers } = await listSponsored(sender, poolId)
  const funded = []
  const warnings = new Set<string>()
  for (const { coverId, subsidy } of offers) {
    const assets = budgetAssets > subsidy.budgetAssets ? budgetAssets - subsidy.budgetAssets : 0n
    if (assets === 0n && (!seller || (subsidy.seller && isAddressEqual(seller, subsidy.seller)))) continue
    try {
      const funding = await planFunding(sender, { coverId, assets, seller })
      funded.push({ coverId, assets, seller: funding.seller })
      for (const warning of funding.warnings) warnings.add(warning)
    } catch (error) {
      if (!(error instanceof NexusError) || error.code !== 'sale-closed') throw error
      warnings.add(`Left out: ${error.message}`)
    }
  }
  const assets = funded.reduce((sum, one) => sum + one.assets, 0n)
  const [first, ...others] = funded.map(one =>
    fundSubsidyCall(sender.network.manifest, one.coverId, one.seller, one.assets),
  )
  // One approval serves all budgets.
  const calls: PlannedCall[] = first ? await planPayment(sender, first, pool.asset, assets) : []
  calls.push(...others.map(call => ({ ...call, afterOthers: true as const })))
  return { calls, assets, funded, offerCount: offers.length, warnings: [...warnings] }
}

/** Sends the sender's unspent budgets in a pool back to it. @throws NexusError `no-sponsor` */
export async function planPoolSubsidyWithdrawal(sender: Sender, poolId: Hex): Promise<PlannedSubsidyWithdrawal> {
  const { pool, offers } = await listSponsored(sender, poolId)
  const sponsor = sender.account.address
  const left = offers.filter(({ subsidy }) => subsidy.budgetAssets > 0n)
  const calls = left.map(({ coverId }) => withdrawSubsidyCall(sender.network.manifest, coverId, sponsor))
  return { calls, asset: pool.asset, sponsor, assets: left.reduce((sum, one) => sum + one.subsidy.budgetAssets, 0n) }
}

export interface PlannedSubsidyWithdrawal {
  calls: PlannedCall[]
  asset: Asset
  sponsor: Address
  assets: bigint
}

/**
 * Sends the unspent budget to the sponsor. There is no call if it is empty.
 * @throws NexusError `no-such-cover`, `no-sponsor`, `would-revert`
 */
export async function planSubsidyWithdrawal(sender: Sender, coverId: Hex): Promise<PlannedSubsidyWithdrawal> {
  const { pool, subsidy } = await readSponsored(sender.network, coverId)
  const { sponsor, budgetAssets: assets } = subsidy
  const calls = assets > 0n ? [withdrawSubsidyCall(sender.network.manifest, coverId, sponsor)] : []
  for (const call of calls) await simulateCall(sender, call)
  return { calls, asset: pool.asset, sponsor, assets }
}
