/** Turns a source's records into the rows of pools and offers. Capacity and suspensions are read from the chain. */
import { type Asset, assetAt, isListedAsset, nameAsset } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { describeParts } from '@nexus/cover/onchain/pools/describe-parts'
import { awaitsConsent, poolStateAt } from '@nexus/cover/onchain/pools/describe-pool'
import { toOfferFacts } from '@nexus/cover/onchain/pools/document'
import { coverOutcome } from '@nexus/cover/onchain/pools/outcome'
import type { OfferTerms } from '@nexus/cover/onchain/pools/pool-terms'
import { coverIdOf, coverPoolsOf, requireCoverPools } from '@nexus/cover/onchain/pools/read'
import { findSeller } from '@nexus/cover/onchain/pools/read-seller'
import { type LayerReturns, replayYears, soldOutPortfolio } from '@nexus/cover/onchain/pools/returns'
import { describeSale, saleEndOf } from '@nexus/cover/onchain/pools/sale'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import { checkOfferDocument, type OfferDocument } from '@nexus/cover/terms/offer-document'
import { inputError } from '@nexus/kit/errors'
import { type PoolsVersion, readPoolsVersion } from '@nexus/runtime/pools/version'
import { type Address, getAddress, type Hex } from 'viem'
import { type DirectoryChain, type Head, memoized } from './chain.ts'
import { coverPartsIn, emptyLibrary, hasProduct, productIn } from './library.ts'
import { type CoverRecord, type PoolRecord, type Source, UNFUNDED, UNSOLD } from './source.ts'
import type { OfferSummary, PoolSummary } from './types.ts'

const CALLS_PER_REQUEST = 80
/** viem decodes a uint8 from the whole word. */
const MAX_DECIMALS = 255

export interface OfferRecord extends CoverRecord {
  id: Hex
  index: number
  pool: PoolRecord
  terms: OfferTerms
}

/** What never changes, kept for as long as the directory is open. */
export const createMemory = () => ({
  library: emptyLibrary(),
  checked: new Map<Hex, OfferDocument | null>(),
  assets: memoized<Asset>(),
  sellers: memoized<Address | null>(),
  version: memoized<PoolsVersion>(),
  blockTimes: memoized<number>(),
})

/** What one list is read from. */
export interface ListContext {
  chain: DirectoryChain
  head: Head
  source: Source
  memory: ReturnType<typeof createMemory>
}

export type MarketView = Awaited<ReturnType<typeof viewMarket>>

export const capitalOf = (pool: PoolRecord): bigint => pool.juniorAssets + pool.seniorAssets

export async function viewMarket({ chain, head, source, memory }: ListContext) {
  const { manifest } = chain
  const { library } = memory
  const market = await source.market()
  const pools = [...market.pools.values()].reverse()
  if (pools.length === 0) await requireCoverPools(chain)
  // Only the second version records consent.
  const version = pools.some(pool => pool.isAccepted) ? 2 : await memory.version('', () => readPoolsVersion(chain))
  const products = await chain.productsAddress()
  const live = chain.batched(CALLS_PER_REQUEST)
  const now = Number(head.timestamp)
  const summaries = memoized<PoolSummary>()

  /** A stranger's token is asked alone: it could use up the gas of a multicall. */
  const assetOf = (address: Address) =>
    memory.assets(address, async () => {
      const unit = market.units.get(getAddress(address))
      const asset = unit ? nameAsset(manifest, address, unit) : await assetAt(chain, address)
      if (asset.decimals <= MAX_DECIMALS) return asset
      throw inputError('no-such-asset', `${address} is no token: it claims ${asset.decimals} decimals`)
    })

  async function sellerOf({ poolId, terms: { manager }, opening, isAccepted }: PoolRecord) {
    if (version === 2) return isAccepted ? manager : null
    return memory.sellers(poolId, () => findSeller(chain, { poolId, manager, opening }, version))
  }

  const offersOf = (pool: PoolRecord): OfferRecord[] =>
    pool.terms.offers.map((terms, index) => {
      const id = coverIdOf(pool.poolId, index)
      return { ...(market.covers.get(id) ?? UNSOLD), id, index, pool, terms }
    })

  /** Loads the products of offers, with their documents or only the titles of those. */
  async function load(offers: readonly OfferRecord[], texts: 'documents' | 'titles'): Promise<void> {
    const productIds = new Set(offers.map(({ terms }) => terms.productId))
    const hashes = new Set(offers.flatMap(({ terms }) => terms.documentHash ?? []))
    await source.load(library, {
      products: [...productIds].filter(id => !hasProduct(library, id)),
      documents: [],
      titles: [],
      [texts]: [...hashes].filter(hash => !library[texts].has(hash)),
    })
  }

  const aboutPool = (poolId: Hex) => ({ ...coverPoolsOf(manifest), args: [BigInt(poolId)] }) as const
  const readFreeAssets = async (poolId: Hex) =>
    (await withChainErrors(() => live.client.readContract({ ...aboutPool(poolId), functionName: 'poolOf' }))).freeAssets

  /** The earliest contracts have no limit, and no `leftOf`. */
  async function readCapacity({ poolId, state }: PoolSummary): Promise<bigint> {
    if (state === 'ended') return 0n
    const left = await unlessRefused(() => live.client.readContract({ ...aboutPool(poolId), functionName: 'leftOf' }))
    return 'value' in left ? left.value : readFreeAssets(poolId)
  }

  const summarizePool = (pool: PoolRecord) =>
    summaries(pool.poolId, async () => {
      const { poolId, terms, startsAt, endsAt, juniorAssets, seniorAssets } = pool
      const [asset, seller] = await Promise.all([assetOf(terms.asset), sellerOf(pool)])
      return {
        poolId,
        version,
        state: poolStateAt(pool, now),
        asset,
        isAssetListed: isListedAsset(manifest, terms.asset),
        manager: terms.manager,
        seller,
        awaitsConsent: awaitsConsent(version, terms.manager, seller !== null),
        isManagerSeller: terms.isManagerSeller,
        shares: terms.shares,
        startsAt,
        endsAt,
        capitalAssets: capitalOf(pool),
        juniorAssets,
        seniorAssets,
        coverIds: terms.offers.map((_, index) => coverIdOf(poolId, index)),
        readAt: now,
      }
    })

  /** Null unless it agrees with the offer's terms. Call `load` first, as for the next two. */
  function documentOf({ id, terms, pool }: OfferRecord): OfferDocument | null {
    const bytes = terms.documentHash && library.documents.get(terms.documentHash)
    if (bytes && !memory.checked.has(id)) {
      const facts = toOfferFacts(pool.terms.manager, coverPartsIn(library, terms, { version, products }))
      const check = checkOfferDocument(terms.documentHash, bytes, facts)
      memory.checked.set(id, check.status === 'checked' ? check.document : null)
    }
    return memory.checked.get(id) ?? null
  }

  /** Empty once deposits have ended. Until then nothing is sold, so the terms and deposits decide. */
  function returnsOf(record: PoolRecord): LayerReturns[] {
    if (now >= record.startsAt) return []
    const pool = { ...record, state: 'funding', capacityAssets: 0n, shares: record.terms.shares } as const
    const offers = offersOf(record).map(offer => ({
      offer: offer.index,
      sale: saleEndOf(record, offer.terms) > record.startsAt ? ('upcoming' as const) : ('closed' as const),
      capacityAssets: 0n,
      sumInsuredAssets: 0n,
      premiumPpm: offer.terms.premiumPpm,
      windowStartsAt: offer.terms.from,
      untrustedDocument: documentOf(offer),
    }))
    return replayYears(soldOutPortfolio({ pool, terms: record.terms, offers }, true))
  }

  async function summarizeOffer(offer: OfferRecord): Promise<OfferSummary> {
    const { id, terms, status, payoutWad, soldAssets } = offer
    const { sponsor } = terms
    const pool = await summarizePool(offer.pool)
    const covered = coverPartsIn(library, terms, { version, products })
    const used = covered.parts.flatMap(part => [part, ...part.fallbacks]).map(one => productIn(library, one.productId))
    const readFeed = async (feedId: Hex) => used.find(({ product }) => product.feedId === feedId)?.feed ?? null
    const subsidy = sponsor && { ...(market.budgets.get(id) ?? UNFUNDED), sponsor, bps: terms.subsidyBps }
    const [parts, sale] = await Promise.all([
      describeParts(live, covered, readFeed, async ({ productId }) => productIn(library, productId).formula),
      describeSale(live, {
        pool: { ...pool, readCapacity: () => readCapacity(pool) },
        cover: { offer: terms, soldAssets },
        subsidy,
        products,
        covered,
        readFeed,
      }),
    ])
    return {
      coverId: id,
      offer: offer.index,
      pool,
      status,
      outcome: coverOutcome(status, payoutWad ?? 0n),
      ...sale,
      windowStartsAt: terms.from,
      windowEndsAt: terms.to,
      basket: covered.isBasket ? { combine: covered.combine, limit: covered.limit } : null,
      parts,
      formula: parts[0].formula,
      premiumPpm: terms.premiumPpm,
      sumInsuredAssets: soldAssets,
      premiumAssets: offer.premiumAssets,
      subsidy,
      payoutWad,
      payoutAssets: payoutWad === null ? null : payoutOf(soldAssets, payoutWad),
      untrusted: parts[0].untrusted,
      untrustedDocument: documentOf(offer),
    }
  }

  return {
    /** Newest first. */
    pools,
    version,
    now,
    live,
    library,
    assetOf,
    sellerOf,
    offersOf,
    load,
    readFreeAssets,
    readCapacity,
    returnsOf,
    summarizePool,
    summarizeOffer,
  }
}
