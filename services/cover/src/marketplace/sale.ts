/** A cover on a marketplace pack is sold only while the pack is certified, and only by a pool that pays its author. */

import type { Readable } from '@nexus/actions/reading'
import { type PackReference, readPackReference } from '@nexus/evidence/marketplace/reference'
import { publishedFeed, unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { PlannedOffer } from '../onchain/pools/offer-file.ts'
import { type CoverParts, readCoverParts } from '../onchain/pools/parts.ts'
import type { PremiumShare } from '../onchain/pools/pool-terms.ts'
import { coverAt, poolIdOf, readOpening } from '../onchain/pools/read.ts'
import { type PackStanding, readStanding, requireCertified } from './standing.ts'

export type PackSuspension = 'pack-suspended' | 'author-unpaid'

const ONE_BPS = 10_000

const readSpec = async (network: Readable, feedId: Hex): Promise<FeedSpec | null> =>
  (await publishedFeed(network, feedId).catch(unlessUnreadable))?.spec ?? null

const paidBps = (shares: readonly PremiumShare[], author: Address): number =>
  shares
    .filter(({ kind, account }) => kind === 'author' && isAddressEqual(account, author))
    .reduce((sum, { bps }) => sum + bps, 0)

/** The packs that the feeds of a cover name, with those of its fallbacks. */
export async function readCoverPacks(
  network: Readable,
  { parts }: CoverParts,
  readFeed = (feedId: Hex) => readSpec(network, feedId),
): Promise<PackReference[]> {
  const feedIds = new Set(parts.flatMap(part => [part, ...part.fallbacks]).map(({ product }) => product.feedId))
  const feeds = await Promise.all([...feedIds].map(feedId => readFeed(feedId)))
  return feeds.flatMap(feed => (feed && readPackReference(feed)) ?? [])
}

/** Null if these packs allow a sale by a pool with these shares. */
export async function findPackSuspension(
  network: Readable,
  packs: readonly PackReference[],
  shares: readonly PremiumShare[],
): Promise<PackSuspension | null> {
  for (const [componentId, references] of Map.groupBy(packs, pack => pack.componentId)) {
    const standing = await readStanding(network, componentId)
    if (standing?.status !== 'certified') return 'pack-suspended'
    if (references.some(({ authorBps }) => paidBps(shares, standing.publisher) < authorBps)) return 'author-unpaid'
  }
  return null
}

/** The same for a cover, by its ID. */
export async function readPackSuspension(
  network: Readable,
  coverId: Hex,
  readFeed?: (feedId: Hex) => Promise<FeedSpec | null>,
): Promise<PackSuspension | null> {
  const { offer } = await coverAt(network, coverId)
  const packs = await readCoverPacks(network, await readCoverParts(network, offer), readFeed)
  if (packs.length === 0) return null
  return findPackSuspension(network, packs, (await readOpening(network, poolIdOf(coverId))).terms.shares)
}

/**
 * Adds what a new pool owes to the authors of its packs. Shares are of the whole pool, so an author of several gets the highest.
 * @throws NexusError `no-such-pack`, `pack-not-certified`, `eql-out-of-reach`, `bad-pool`
 */
export async function addAuthorShares(
  network: Readable,
  offers: readonly PlannedOffer[],
  written: readonly PremiumShare[],
): Promise<PremiumShare[]> {
  const shares = [...written]
  const standings = new Map<Hex, PackStanding>()
  for (const { document, product } of offers.flatMap(({ parts }) => parts)) {
    const feed = document.feed ?? (await readSpec(network, product.feedId))
    const reference = feed && readPackReference(feed)
    if (!reference) continue
    const { componentId, authorBps } = reference
    const standing = standings.get(componentId) ?? (await readStanding(network, componentId))
    if (!standing)
      throw inputError('no-such-pack', `this network has no pack ${componentId}: make the design with one of its own`)
    standings.set(componentId, standing)
    requireCertified(componentId, standing)
    if (product.minEql > standing.eql)
      throw inputError(
        'eql-out-of-reach',
        `the pack ${componentId} is certified for evidence level ${standing.eql}, and an offer asks for ${product.minEql}: lower its \`minEql\``,
      )
    const bps = authorBps - paidBps(shares, standing.publisher)
    if (bps > 0) shares.push({ kind: 'author', account: standing.publisher, bps })
  }
  if (shares.reduce((sum, { bps }) => sum + bps, 0) > ONE_BPS)
    throw inputError(
      'bad-pool',
      "with those of the packs' authors, shares total over 100 % of the premium: lower yours",
    )
  return shares
}
