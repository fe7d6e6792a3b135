/** The use and the past performance of packs, from the chain alone. */

import { type Asset, assetAt } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { readPackReference } from '@nexus/evidence/marketplace/reference'
import { feedSpecOf, unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { readEvents } from '@nexus/runtime/events/read'
import { decodeAbiParameters, getAbiItem, type Hex, hexToBytes } from 'viem'
import { type CoverOutcome, coverOutcome } from '../onchain/pools/outcome.ts'
import { decodePoolTerms } from '../onchain/pools/pool-terms.ts'
import { coverAt, coverIdOf, coverPoolsOf, tokenIdText } from '../onchain/pools/read.ts'
import { coverStatuses } from '../onchain/pools/settle.ts'
import { payoutOf } from '../onchain/pools/shares.ts'

/** Anyone can open offers, so only the newest of each pack are read. */
const MAX_COVERS = 200

/** Amounts are base units of the asset. */
interface Amounts {
  asset: Asset
  sumInsuredAssets: bigint
  premiumAssets: bigint
  payoutAssets: bigint
}

interface PackPart {
  componentId: Hex
  formulaId: Hex
  feedId: Hex
}

export interface PackUsage {
  /** Offers in the manifest's tokens, sold or not. */
  offers: number
  /** The covers that somebody bought, the newest first. */
  covers: (Amounts & { coverId: Hex; outcome: CoverOutcome })[]
  /** False: there are more than 200 covers, and the older ones are left out. */
  isComplete: boolean
  /** Of `covers`, for each token. */
  totals: Amounts[]
  /** The formulas and feeds of its offers, the newest 200. The chain can delist each as a template. */
  templates: { formulaId: Hex; feedId: Hex }[]
}

/** The events are read once, for any number of packs. */
export async function createUsageReader(network: Readable): Promise<(componentId: Hex) => Promise<PackUsage>> {
  const offers = await withChainErrors(() => readPackOffers(network))
  return async componentId => {
    const own = offers.filter(({ packs }) => packs.some(part => part.componentId === componentId))
    const sold = own.filter(({ isSold }) => isSold)
    const covers = await Promise.all(
      sold.slice(0, MAX_COVERS).map(async ({ coverId, asset }) => {
        const { status, payoutWad, soldAssets, premiumAssets } = await coverAt(network, coverId)
        return {
          coverId,
          outcome: coverOutcome(coverStatuses[status] ?? 'open', payoutWad),
          asset,
          sumInsuredAssets: soldAssets,
          premiumAssets,
          payoutAssets: payoutOf(soldAssets, payoutWad),
        }
      }),
    )
    const totals = [...Map.groupBy(covers, ({ asset }) => asset)].map(([asset, all]) => {
      const sum = (key: Exclude<keyof Amounts, 'asset'>) => all.reduce((total, one) => total + one[key], 0n)
      return {
        asset,
        sumInsuredAssets: sum('sumInsuredAssets'),
        premiumAssets: sum('premiumAssets'),
        payoutAssets: sum('payoutAssets'),
      }
    })
    const parts = own.flatMap(({ packs }) => packs).filter(part => part.componentId === componentId)
    const distinct = new Map(parts.map(({ formulaId, feedId }) => [formulaId + feedId, { formulaId, feedId }]))
    const templates = [...distinct.values()].slice(0, MAX_COVERS)
    return { offers: own.length, covers, isComplete: sold.length <= MAX_COVERS, totals, templates }
  }
}

/** The newest first. */
async function readPackOffers(network: Readable) {
  const { client, manifest } = network
  const products = manifest.contracts?.['CoverPools'] ? await readPackProducts(network) : new Map<Hex, PackPart[]>()
  if (products.size === 0) return []
  const range = { ...coverPoolsOf(manifest), fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [assets, opened, bought] = await Promise.all([
    Promise.all(Object.values(manifest.assets).map(address => assetAt(network, address))),
    readEvents(client, { ...range, eventName: 'PoolOpened' }),
    readEvents(client, { ...range, eventName: 'CoverBought' }),
  ])
  const sold = new Set(bought.map(({ args }) => args.coverId))
  return opened.toReversed().flatMap(({ args }) => {
    const asset = assets.find(({ address }) => address.toLowerCase() === args.asset.toLowerCase())
    if (!asset) return []
    return decodePoolTerms(args.terms).offers.flatMap(({ productId }, offer) => {
      const [packs, coverId] = [products.get(productId), coverIdOf(tokenIdText(args.poolId), offer)]
      return packs ? { packs, coverId, asset, isSold: sold.has(BigInt(coverId)) } : []
    })
  })
}

/** The packs of each product and basket that has any. */
async function readPackProducts({ client, manifest }: Readable): Promise<Map<Hex, PackPart[]>> {
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const store = { ...range, address: manifest.termsStore, abi: termsStoreAbi } as const
  const feeds = new Map<Hex, Hex>()
  for (const { args } of await readEvents(client, { ...store, eventName: 'FeedPublished' })) {
    const reference = findReference(args.feedId, args.specification)
    if (reference) feeds.set(args.feedId, reference.componentId)
  }
  const products = new Map<Hex, PackPart[]>()
  if (feeds.size === 0) return products
  const address = await client.readContract({ ...coverPoolsOf(manifest), functionName: 'products' })
  const contract = { ...range, address, abi: coverProductsAbi } as const
  for (const { args } of await readEvents(client, { ...contract, eventName: 'ProductPublished' })) {
    const componentId = feeds.get(args.feedId)
    if (!componentId) continue
    const [{ formulaId, feedId }] = decodeAbiParameters(
      getAbiItem({ abi: coverProductsAbi, name: 'publish' }).inputs,
      args.product,
    )
    products.set(args.productId, [{ componentId, formulaId, feedId }])
  }
  const { inputs } = getAbiItem({ abi: coverProductsAbi, name: 'publishBasket' })
  for (const { args } of await readEvents(client, { ...contract, eventName: 'BasketPublished' })) {
    const [{ parts }] = decodeAbiParameters(inputs, args.basket)
    const packs = parts.flatMap(({ productId }) => products.get(productId) ?? [])
    if (packs.length > 0) products.set(args.productId, packs)
  }
  return products
}

function findReference(feedId: Hex, specification: Hex) {
  try {
    return readPackReference(feedSpecOf(feedId, hexToBytes(specification)))
  } catch (error) {
    return unlessUnreadable(error)
  }
}
