/** A rail's resilience dividends, from the chain alone. The rail's proposal and a stranger's report both use this. */

import { type Asset, assetAt, isListedAsset } from '@nexus/actions/asset'
import { readPublishedDocument } from '@nexus/actions/published-document'
import type { Readable } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { listGenerationsOf } from '@nexus/chain/generations'
import { cachedFeedReader } from '@nexus/evidence/onchain/feed'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { describeParts } from '../onchain/pools/describe-parts.ts'
import { toOfferFacts } from '../onchain/pools/document.ts'
import { readCoverParts } from '../onchain/pools/parts.ts'
import type { PoolTerms } from '../onchain/pools/pool-terms.ts'
import { coverAt, coverIdOf, coverPoolsOf, readOpening, tokenIdText } from '../onchain/pools/read.ts'
import { checkOfferDocument } from '../terms/offer-document.ts'
import { indexKey } from './curve.ts'
import { readInspections } from './inspections.ts'
import { dividendOf, listSavings, type Saving, type SoldOffer } from './savings.ts'

export interface Dividend {
  poolId: Hex
  asset: Asset
  /** Unix seconds. Until then covers are bought and cancelled, so the amounts are those of today. */
  finalAt: number
  feeBps: number
  savings: Saving[]
  assets: bigint
  /** The round to which the treasury has added exactly this amount since; null if there is none. */
  round: Address | null
}

/** One for each pool with a moved trigger that the rail has ever endorsed, oldest first. */
export async function readDividends(
  network: Readable,
  { timelock, treasury }: { timelock: Address; treasury: Address },
  toBlock: bigint,
): Promise<Dividend[]> {
  const inspections = await readInspections(network, timelock, toBlock)
  if (inspections.length === 0) return []
  const unmatched = new Set(await readRoundMoney(network, treasury, toBlock))
  const dividends: Dividend[] = []
  for (const { poolId, generation } of await listEndorsed(network, timelock, toBlock)) {
    const { terms } = await readOpening(generation, poolId)
    if (terms.offers.length < 2 || !isListedAsset(network.manifest, terms.asset)) continue
    const feeBps = terms.shares.reduce((sum, one) => sum + (isAddressEqual(one.account, treasury) ? one.bps : 0), 0)
    const savings = listSavings(await readOffers(generation, treasury, { poolId, terms }, toBlock), inspections, feeBps)
    if (savings.length === 0) continue
    const moved = terms.offers.filter((_, n) => savings.some(one => one.moved.coverId === coverIdOf(poolId, n)))
    const finalAt = Math.max(...moved.map(({ from, waitingSeconds }) => from - waitingSeconds))
    const assets = dividendOf(savings)
    const paid = [...unmatched].find(
      one => !one.isOpening && one.at >= finalAt && one.assets === assets && one.token === terms.asset,
    )
    if (paid) unmatched.delete(paid)
    const asset = await assetAt(network, terms.asset)
    dividends.push({ poolId, asset, finalAt, feeBps, savings, assets, round: paid?.round ?? null })
  }
  return dividends
}

/** Each with the network as it was then: an upgrade must not lose a dividend. */
async function listEndorsed(network: Readable, timelock: Address, toBlock: bigint) {
  const { client } = network
  const pools: { poolId: Hex; generation: Readable }[] = []
  for (const manifest of listGenerationsOf(network.manifest, one => one.contracts?.['CoverPools'])) {
    if (!manifest.rails) continue
    const endorsed = await readEvents(client, {
      address: manifest.rails.book,
      abi: railBookAbi,
      eventName: 'PoolEndorsed',
      args: { timelock, pools: coverPoolsOf(manifest).address },
      fromBlock: BigInt(manifest.deployedAtBlock),
      toBlock,
      strict: true,
    })
    for (const id of new Set(endorsed.map(({ args }) => args.poolId)))
      pools.push({ poolId: tokenIdText(id), generation: { ...network, manifest } })
  }
  return pools
}

/** As they were offered, whatever fallback has taken over. Those without a checked back-test cannot be compared. */
async function readOffers(
  network: Readable,
  treasury: Address,
  { poolId, terms }: { poolId: Hex; terms: PoolTerms },
  toBlock: bigint,
): Promise<SoldOffer[]> {
  const readFeed = cachedFeedReader(network)
  const offers = terms.offers.map(async (offer, n): Promise<SoldOffer[]> => {
    const { documentHash, sponsor, premiumPpm } = offer
    const covered = await readCoverParts(network, offer)
    if (!documentHash || covered.isBasket) return []
    const coverId = coverIdOf(poolId, n)
    const [[part], bytes, { soldAssets }] = await Promise.all([
      describeParts(network, covered, readFeed),
      readPublishedDocument(network, covered.products, documentHash, { toBlock }),
      coverAt(network, coverId),
    ])
    const check = checkOfferDocument(documentHash, bytes, toOfferFacts(terms.manager, covered))
    const index = indexKey({ ...part, basket: null })
    if (check.status !== 'checked' || !check.document.backtest || !index) return []
    const basis = `${index} ${check.document.backtest.historyHash}`
    const subsidyBps = sponsor && isAddressEqual(sponsor, treasury) ? offer.subsidyBps : 0
    const place = check.document.place.name
    return [{ coverId, basis, place, formula: part.formula, premiumPpm, subsidyBps, soldAssets }]
  })
  return (await Promise.all(offers)).flat()
}

export interface RoundMoney {
  round: Address
  token: Address
  /** Negative if it came back. */
  assets: bigint
  block: bigint
  /** Unix seconds. */
  at: number
  /** The round was opened with it. */
  isOpening: boolean
}

/** What a treasury has put into the match of its own rounds, and got back. */
export async function readRoundMoney(network: Readable, treasury: Address, toBlock: bigint): Promise<RoundMoney[]> {
  const { client, manifest } = network
  if (!manifest.funding) return []
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), toBlock, strict: true } as const
  const address = listGenerationsOf(manifest, one => one.funding?.factory).flatMap(one => one.funding?.factory ?? [])
  const factory = { address, abi: roundFactoryAbi } as const
  const opened = await readEvents(client, { ...factory, ...range, eventName: 'RailRoundOpened', args: { treasury } })
  const timeOf = blockTimes(network)
  const money: RoundMoney[] = []
  for (const { args, transactionHash } of opened) {
    const contract = { address: args.round, abi: quadraticRoundAbi } as const
    const [token, funded, refunded] = await Promise.all([
      client.readContract({ ...contract, functionName: 'asset' }),
      readEvents(client, { ...contract, ...range, eventName: 'PoolFunded', args: { funder: treasury } }),
      readEvents(client, { ...contract, ...range, eventName: 'PoolRefunded', args: { funder: treasury } }),
    ])
    for (const event of [...funded, ...refunded])
      money.push({
        round: args.round,
        token,
        assets: event.eventName === 'PoolFunded' ? event.args.assets : -event.args.assets,
        block: event.blockNumber,
        at: await timeOf(event.blockNumber),
        isOpening: event.transactionHash === transactionHash,
      })
  }
  return money
}
