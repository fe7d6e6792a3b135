/** A cover on a marketplace pack is sold only while the pack is certified, and only by a pool that pays its author. */

import type { Readable } from '@nexus/actions/reading'
import { readPackReference } from '@nexus/evidence/marketplace/reference'
import { readFeed } from '@nexus/evidence/onchain/feed'
import { inputError } from '@nexus/kit/errors'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { PlannedOffer } from '../onchain/pools/offer-file.ts'
import type { PremiumShare } from '../onchain/pools/pool-terms.ts'
import type { FeedStanding } from '../recall/standing.ts'
import { PACK_KIND, type PackStanding, readStanding, requireCertified } from './standing.ts'

export type PackSuspension = 'pack-suspended' | 'author-unpaid'

const ONE_BPS = 10_000

const paidBps = (shares: readonly PremiumShare[], author: Address): number =>
  shares
    .filter(({ kind, account }) => kind === 'author' && isAddressEqual(account, author))
    .reduce((sum, { bps }) => sum + bps, 0)

/** Returns what the packs of these feeds hold against a sale by a pool with these shares, or null. */
export function findPackSuspension(
  feeds: readonly Pick<FeedStanding, 'pack'>[],
  shares: readonly PremiumShare[],
): PackSuspension | null {
  for (const { standing, authorBps } of feeds.flatMap(({ pack }) => pack ?? [])) {
    if (standing?.kind !== PACK_KIND || standing.status !== 'certified') return 'pack-suspended'
    if (paidBps(shares, standing.publisher) < authorBps) return 'author-unpaid'
  }
  return null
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
    const feed = document.feed ?? (await readFeed(network, product.feedId))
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
