/** The filters and sort keys that all lists of the market share. */
import { isListedAsset } from '@nexus/actions/asset'
import { parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { perilOf } from '@nexus/cover/terms/peril'
import { inputError } from '@nexus/kit/errors'
import { type Address, getAddress, type Hex, isAddress } from 'viem'
import type { MarketView, OfferRecord } from './market.ts'
import { createMatcher, mapInGroups } from './page.ts'
import type { PoolRecord } from './source.ts'
import type { MarketQuery } from './types.ts'

/** A row before it is read. It is found by its ID, and by the words of any one of its offers. */
export interface MarketItem {
  id: Hex
  pool: PoolRecord
  offers: readonly OfferRecord[]
}

/** @throws NexusError `bad-address` */
export function parseAccount(text: string, name: string): Address {
  if (isAddress(`${text}`)) return getAddress(text)
  throw inputError('bad-address', `invalid ${name} "${text}": expected 0x and 40 hex digits, with a right checksum`)
}

export function selectPools({ pools, live }: MarketView, query: MarketQuery<string>): PoolRecord[] {
  const { assets = Object.values(live.manifest.assets) } = query
  const tokens = assets !== 'any' && assets.map(asset => parseAccount(asset, 'asset'))
  const poolIds = query.poolId !== undefined && new Set([query.poolId].flat().map(parsePoolId))
  const manager = query.manager !== undefined && parseAccount(query.manager, 'manager')
  return pools.filter(
    ({ poolId, terms }) =>
      (!tokens || tokens.includes(terms.asset)) &&
      (!poolIds || poolIds.has(poolId)) &&
      (!manager || manager === terms.manager),
  )
}

export const titleOf = ({ library }: MarketView, offer: OfferRecord | undefined): string | null =>
  (offer?.terms.documentHash && library.titles.get(offer.terms.documentHash)) || null

/** Titles and feeds are loaded only for a search, or for the order by name. */
export async function searchItems<Item extends MarketItem>(
  view: MarketView,
  items: readonly Item[],
  { search, orderBy, keywords }: MarketQuery<string>,
): Promise<readonly Item[]> {
  const matches = createMatcher(search)
  if (matches || orderBy === 'name')
    await view.load(
      items.flatMap(({ offers }) => offers),
      'titles',
    )
  if (!matches) return items

  async function wordsOf(offer: OfferRecord, seller: Address | null): Promise<string> {
    const { baskets, products } = view.library
    const parts = baskets.get(offer.terms.productId)?.parts ?? [offer.terms]
    const insured = parts.flatMap(({ productId }) => products.get(productId) ?? [])
    const measured = insured.flatMap(({ feed, formula }) =>
      feed ? [perilOf(feed.model, formula, feed.params), feed.model, feed.source.dataset] : [],
    )
    const more = await keywords?.({ feeds: insured.flatMap(({ feed }) => feed ?? []), seller })
    return [titleOf(view, offer), ...measured, more].join(' ')
  }

  const found = await mapInGroups(items, async ({ id, pool, offers }) => {
    const seller = await view.sellerOf(pool)
    const ids = [id, pool.poolId, seller]
    for (const offer of offers) {
      // A stranger's feed that cannot be put into words must not stop the search.
      const words = await wordsOf(offer, seller).catch(() => titleOf(view, offer) ?? '')
      if (matches(words, [...ids, offer.id])) return true
    }
    return matches('', ids)
  })
  return items.filter((_, n) => found[n])
}

/** Makes amounts of tokens with different decimals comparable. A token that the manifest lacks has no weight: anyone can mint one. */
export async function createScale(view: MarketView): Promise<(pool: PoolRecord, assets: bigint) => bigint | null> {
  const used = [...new Set(view.pools.map(({ terms }) => terms.asset))]
  const listed = await Promise.all(used.filter(asset => isListedAsset(view.live.manifest, asset)).map(view.assetOf))
  const maxDecimals = Math.max(...listed.map(({ decimals }) => decimals))
  const factors = new Map(listed.map(({ address, decimals }) => [address, 10n ** BigInt(maxDecimals - decimals)]))
  return ({ terms }, assets) => {
    const factor = factors.get(terms.asset)
    return factor === undefined ? null : assets * factor
  }
}
