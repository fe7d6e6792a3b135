/** What filters need to know of each cover: its place, its feeds and its rails. */
import { type Asset, assetAt, isListedAsset } from '@nexus/actions/asset'
import { readPublishedDocument } from '@nexus/actions/published-document'
import type { Readable } from '@nexus/actions/reading'
import { toOfferFacts } from '@nexus/cover/onchain/pools/document'
import { readCoverPartsAt } from '@nexus/cover/onchain/pools/parts'
import { decodePoolTerms } from '@nexus/cover/onchain/pools/pool-terms'
import { coverIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { checkOfferDocument } from '@nexus/cover/terms/offer-document'
import { readFeed } from '@nexus/evidence/onchain/feed'
import type { Store } from '@nexus/runtime/database/sqlite'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { EventCover } from './event.ts'
import { findLogs, type WatchedLog } from './logs.ts'

export interface WatchedCover extends Omit<EventCover, 'rails'> {
  contract: Address
  asset: Asset
}

export function findCover(store: Store, coverId: Hex): WatchedCover | undefined {
  const row = store.get<{ cover: string }>('SELECT cover FROM watched_covers WHERE cover_id = ?', coverId)
  return row && JSON.parse(row.cover)
}

export const findCoversOnFeed = (store: Store, feedId: Hex, from: number, to: number): WatchedCover[] =>
  store
    .all<{ cover: string }>(
      `SELECT DISTINCT cover FROM watched_feeds JOIN watched_covers USING (cover_id)
       WHERE feed_id = ? AND from_s <= ? AND to_s >= ? ORDER BY cover_id`,
      feedId,
      from,
      to,
    )
    .map(row => JSON.parse(row.cover))

/** Records the offers of a pool. Anyone can open a pool in a token of their own making, so only the manifest's tokens count. */
export async function recordPool(
  network: Readable,
  store: Store,
  { address: contract, args }: Extract<WatchedLog, { eventName: 'PoolOpened' }>,
): Promise<WatchedCover[]> {
  if (!isListedAsset(network.manifest, args.asset)) return []
  const asset = await assetAt(network, args.asset)
  const poolId = tokenIdText(args.poolId)
  const covers: WatchedCover[] = []
  for (const [n, offer] of decodePoolTerms(args.terms).offers.entries()) {
    const coverId = coverIdOf(poolId, n)
    const known = findCover(store, coverId)
    if (known) {
      covers.push(known)
      continue
    }
    const offered = await readCoverPartsAt(network.client, contract, offer)
    const periods = offered.parts.flatMap(part =>
      [part, ...part.fallbacks].map(({ product }) => ({ feedId: product.feedId, from: part.from, to: part.to })),
    )
    const feeds = await Promise.all(
      [...new Set(periods.map(({ feedId }) => feedId))].map(feedId => readFeed(network, feedId)),
    )
    const documentHash = offer.documentHash ?? null
    const bytes = documentHash && (await readPublishedDocument(network, offered.products, documentHash))
    const check = checkOfferDocument(documentHash, bytes, toOfferFacts(args.manager, offered))
    const document = check.status === 'checked' ? check.document : undefined
    const datasets = [...new Set(feeds.flatMap(feed => feed?.source.dataset ?? []))]
    const cover = {
      coverId,
      poolId,
      contract,
      asset,
      untrusted: { name: document?.name ?? null, place: document?.place.name ?? null, datasets },
    }
    store.atomically(() => {
      store.run('INSERT INTO watched_covers VALUES (?, ?)', coverId, JSON.stringify(cover))
      for (const { feedId, from, to } of periods)
        store.run('INSERT OR IGNORE INTO watched_feeds VALUES (?, ?, ?, ?)', feedId, coverId, from, to)
    })
    covers.push(cover)
  }
  return covers
}

/** Adds the rails that endorse each cover's pool at a block, or have consented to manage it. */
export function withRails(store: Store, covers: readonly WatchedCover[], block: number): EventCover[] {
  const logs = findLogs(store, ['RailOpened', 'PoolAccepted', 'PoolEndorsed', 'EndorsementWithdrawn'], 0, block)
  const opened = logs.filter(log => log.eventName === 'RailOpened')
  return covers.map(({ coverId, poolId, contract, untrusted }) => {
    const endorsers = new Set<Address>()
    let manager: Address | undefined
    for (const log of logs) {
      if (!('poolId' in log.args) || log.args.poolId !== BigInt(poolId)) continue
      if ('pools' in log.args && !isAddressEqual(log.args.pools, contract)) continue
      if (log.eventName === 'PoolAccepted') manager = log.args.manager
      if (log.eventName === 'PoolEndorsed') endorsers.add(log.args.timelock)
      if (log.eventName === 'EndorsementWithdrawn') endorsers.delete(log.args.timelock)
    }
    const rails = opened
      .filter(({ args }) => endorsers.has(args.timelock) || manager === args.timelock || manager === args.treasury)
      .map(({ args }) => Number(args.railId))
    return { coverId, poolId, rails, untrusted }
  })
}
