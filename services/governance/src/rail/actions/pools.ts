/** The calls by which a rail endorses a pool, subsidises an offer, and funds a plan. */
import type { PlannedCall } from '@nexus/actions/planned-call'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railTreasuryAbi } from '@nexus/chain/abi/RailTreasury'
import { acceptCall } from '@nexus/cover/onchain/pools/calls'
import { readCoverParts } from '@nexus/cover/onchain/pools/parts'
import {
  coverAt,
  coverPoolsOf,
  type OfferPool,
  poolIdOf,
  premiumSharesId,
  viewOfferPool,
} from '@nexus/cover/onchain/pools/read'
import { readSubsidy } from '@nexus/cover/onchain/pools/subsidy'
import { isCappedByStanding, levelNeeded } from '@nexus/cover/recall/cap-risk'
import { readFeed } from '@nexus/evidence/onchain/feed'
import { inputError } from '@nexus/kit/errors'
import { encodeFunctionData, type Hex, isAddressEqual, zeroHash } from 'viem'
import { type Call, encodeCall } from '../../call.ts'
import type { Rail } from '../../contracts.ts'
import { type GovernedNetwork, railsOf } from '../../contracts.ts'
import { registryAt } from '../../registry/contracts.ts'
import { publishedFeed } from '../../registry/feed.ts'
import { readModelOf } from '../../registry/link.ts'
import { PREMIUM_FEE } from '../budget.ts'
import { readEndorsements } from '../dealings.ts'
import type { ActionOf } from './action.ts'
import { type PlannedRail, requireBudget, requireTime } from './limits.ts'

export const endorsementCall = (
  { manifest }: GovernedNetwork,
  functionName: 'endorse' | 'withdrawEndorsement',
  poolId: Hex,
): Call => ({
  to: railsOf(manifest).book,
  value: 0n,
  data: encodeFunctionData({ abi: railBookAbi, functionName, args: [coverPoolsOf(manifest).address, BigInt(poolId)] }),
})

/** @throws NexusError `no-such-pool`, `fee-not-paid`, `model-not-enabled` */
export async function planEndorsement(network: GovernedNetwork, rail: Rail, poolId: Hex): Promise<Call[]> {
  const pool = await viewOfferPool(network, poolId)
  await requireFee(network, rail, poolId)
  const links: Call[] = []
  for (const [feedId, minEql] of await readFeeds(network, pool))
    links.push(...(await planLink(network, rail, feedId, minEql)))
  const accept = isAddressEqual(pool.manager, rail.timelock) ? [encodeCall(acceptCall(network.manifest, poolId))] : []
  return [...links, endorsementCall(network, 'endorse', poolId), ...accept]
}

async function requireFee({ client, manifest }: GovernedNetwork, rail: PlannedRail, poolId: Hex): Promise<void> {
  const book = { address: railsOf(manifest).book, abi: railBookAbi } as const
  const [feeBps, shareBps] = await Promise.all([
    rail.planned?.feeBps ?? client.readContract({ ...book, functionName: 'feeOf', args: [rail.timelock, PREMIUM_FEE] }),
    client.readContract({
      ...coverPoolsOf(manifest),
      functionName: 'balanceOf',
      args: [rail.treasury, BigInt(premiumSharesId(poolId))],
    }),
  ])
  if (shareBps >= feeBps) return
  const share = JSON.stringify({ kind: 'rail', account: rail.treasury, percent: feeBps / 100 })
  throw inputError(
    'fee-not-paid',
    `the pool gives the rail's treasury ${Number(shareBps) / 100} % of its premiums, but the rail's fee is ${feeBps / 100} %. Its seller must open a pool whose "shares" have ${share}`,
    { feeBps, shareBps },
  )
}

/** Each feed on which the pool can pay, with the highest evidence level that an offer asks of it. */
async function readFeeds(network: GovernedNetwork, { terms }: OfferPool): Promise<Map<Hex, number>> {
  const feeds = new Map<Hex, number>()
  for (const offer of terms.offers) {
    const { parts } = await readCoverParts(network, offer)
    for (const { product } of parts.flatMap(part => [part, ...part.fallbacks]))
      feeds.set(product.feedId, Math.max(product.minEql, feeds.get(product.feedId) ?? 0))
  }
  return feeds
}

/** Links a pool's feeds to their certified models. Anyone can send these calls, and an endorsement then leaves them out. */
export async function planFeedLinks(network: GovernedNetwork, pool: OfferPool): Promise<PlannedCall[]> {
  const registry = { address: registryAt(network.manifest, 'component'), abi: componentRegistryAbi } as const
  const calls: PlannedCall[] = []
  for (const feedId of (await readFeeds(network, pool)).keys()) {
    if ((await network.client.readContract({ ...registry, functionName: 'modelOf', args: [feedId] })) !== zeroHash)
      continue
    calls.push({
      ...registry,
      label: `link feed ${feedId}`,
      functionName: 'linkFeed',
      args: [await publishedFeed(network, feedId)],
    })
  }
  return calls
}

/** The book finds a feed's model by its link in the registry. @returns the call that links it, unless it is linked */
async function planLink(network: GovernedNetwork, rail: PlannedRail, feedId: Hex, minEql: number): Promise<Call[]> {
  const { client, manifest } = network
  const registry = { address: registryAt(manifest, 'component'), abi: componentRegistryAbi } as const
  const book = { address: railsOf(manifest).book, abi: railBookAbi } as const
  const specification = await publishedFeed(network, feedId)
  const { codeHash, model: standing } = await readModelOf(network, specification)
  const model = standing?.componentId ?? zeroHash
  const refuse = (why: string) =>
    inputError('model-not-enabled', `the pool pays on feed ${feedId}, ${why}`, { feedId, model })
  if (!standing)
    throw refuse(`whose model (code ${codeHash}) is not certified: it must be certified, and then enabled for the rail`)
  const [inForce, linked] = await Promise.all([
    client.readContract({ ...book, functionName: 'isPackInForce', args: [rail.timelock, model] }),
    client.readContract({ ...registry, functionName: 'modelOf', args: [feedId] }),
  ])
  if (!inForce && !rail.planned?.models?.includes(model))
    throw refuse(`whose model ${model} the rail has not enabled, or is no longer certified at the rail's level`)
  // An old registry caps a linked feed at the level of the certificate, and no pack above a cap is anchored.
  const feed = (await isCappedByStanding(network)) && (await readFeed(network, feedId))
  const level = feed ? levelNeeded({ feed, minEql }) : minEql
  if (standing.eql < level)
    throw refuse(`whose model is certified for evidence of level ${standing.eql}. An offer needs level ${level}`)
  if (linked !== zeroHash) return []
  const data = encodeFunctionData({ ...registry, functionName: 'linkFeed', args: [specification] })
  return [{ to: registry.address, value: 0n, data }]
}

/** @throws NexusError `not-endorsed` */
export async function planEndorsementWithdrawal(network: GovernedNetwork, rail: Rail, poolId: Hex): Promise<Call[]> {
  const endorsements = await readEndorsements(network, rail)
  if (endorsements.some(one => one.poolId === poolId)) return [endorsementCall(network, 'withdrawEndorsement', poolId)]
  throw inputError('not-endorsed', `rail ${rail.id} does not endorse pool ${poolId}`, { poolId })
}

async function readOwnSubsidy(network: GovernedNetwork, rail: Rail, coverId: Hex) {
  const subsidy = await readSubsidy(network, coverId)
  if (subsidy && isAddressEqual(subsidy.sponsor, rail.treasury)) return subsidy
  throw inputError(
    'no-sponsor',
    `the rail is not the sponsor of cover ${coverId}. The pool's file must give the offer "sponsor": { "account": "${rail.treasury}", "percent": … }`,
    { coverId },
  )
}

/** @throws NexusError `no-such-cover`, `no-sponsor`, `no-seller`, `bad-seller`, and those of `requireBudget` and `requireTime` */
export async function planSubsidy(
  network: GovernedNetwork,
  rail: Rail,
  action: ActionOf<'subsidise'>,
): Promise<Call[]> {
  const { coverId, assets } = action
  const [subsidy, pool, { offer }] = await Promise.all([
    readOwnSubsidy(network, rail, coverId),
    viewOfferPool(network, poolIdOf(coverId)),
    coverAt(network, coverId),
  ])
  const seller = action.seller ?? subsidy.seller
  if (!seller) throw inputError('no-seller', 'no seller is named yet: name the account that buys for the residents')
  if (pool.isManagerSeller && !isAddressEqual(seller, pool.manager))
    throw inputError('bad-seller', `only ${pool.manager} can buy from this pool: name that account as the seller`)
  const onlyNamesSeller = assets === 0n && action.seller !== undefined
  if (!onlyNamesSeller) await requireBudget(network, rail, assets, pool.asset.address)
  await requireTime(network, rail, Math.min(offer.from - offer.waitingSeconds, pool.endsAt), 'the sale ends')
  const args = [coverPoolsOf(network.manifest).address, BigInt(coverId), seller, assets] as const
  return [
    {
      to: rail.treasury,
      value: 0n,
      data: encodeFunctionData({ abi: railTreasuryAbi, functionName: 'subsidise', args }),
    },
  ]
}

/** @throws NexusError `no-such-cover`, `no-sponsor`, `nothing-left` */
export async function planSubsidyEnd(network: GovernedNetwork, rail: Rail, coverId: Hex): Promise<Call[]> {
  const { budgetAssets } = await readOwnSubsidy(network, rail, coverId)
  if (budgetAssets === 0n) throw inputError('nothing-left', `nothing is left of the subsidy of cover ${coverId}`)
  const args = [coverPoolsOf(network.manifest).address, BigInt(coverId)] as const
  return [
    {
      to: rail.treasury,
      value: 0n,
      data: encodeFunctionData({ abi: railTreasuryAbi, functionName: 'endSubsidy', args }),
    },
  ]
}

/** @throws NexusError `no-such-pool`, and those of `requireBudget` and `requireTime` */
export async function planDeposit(
  network: GovernedNetwork,
  rail: Rail,
  { poolId, assets }: ActionOf<'fundPlan'>,
): Promise<Call[]> {
  const pool = await viewOfferPool(network, poolId)
  await requireBudget(network, rail, assets, pool.asset.address)
  await requireTime(network, rail, pool.startsAt, 'deposits end')
  const args = [coverPoolsOf(network.manifest).address, BigInt(poolId), assets] as const
  return [
    { to: rail.treasury, value: 0n, data: encodeFunctionData({ abi: railTreasuryAbi, functionName: 'deposit', args }) },
  ]
}
