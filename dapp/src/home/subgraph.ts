import { assetAt } from '@nexus/actions/asset'
import { type FeedSpec, feedSpecSchema } from '@nexus/kit/feed'
import { type Address, getAddress, type Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { askSubgraph } from '../chain/subgraph.ts'
import { loadPlaces } from '../index/places.ts'
import type { CoverItem, PayoutItem } from './read.ts'

interface Terms {
  asset: { id: Address }
  feed: { specification: string | null }
}

async function described(suite: Suite, { asset, feed }: Terms) {
  const spec = specOf(feed.specification)
  if (spec) await loadPlaces(spec)
  return { asset: await assetAt(suite, getAddress(asset.id)), feed: spec }
}

function specOf(text: string | null): FeedSpec | null {
  try {
    return feedSpecSchema.parse(JSON.parse(`${text}`))
  } catch {
    return null // anybody can publish anything
  }
}

interface Settlement {
  tx: Hex
  paidAssets: string
  settledAt: string
  policy: { id: string; terms: Terms }
}

/** The newest payouts since a block; null where the chain has to be asked. */
export async function payoutsOfSubgraph(suite: Suite, since: bigint, count: number): Promise<PayoutItem[] | null> {
  const data = await askSubgraph<{ settlements: Settlement[] }>(
    suite,
    `settlements(first: 100, orderBy: block, orderDirection: desc, where: { paidAssets_gt: "0", block_gte: "${since}" }) {
      tx paidAssets settledAt policy { id terms { asset { id } feed { specification } } }
    }`,
  )
  if (!data) return null
  // the parts of a cover are settled together
  const together = Object.values(Object.groupBy(data.settlements, ({ tx, policy }) => `${tx} ${policy.id}`))
  return Promise.all(
    together.slice(0, count).flatMap((parts = []) => {
      const [first] = parts
      if (!first) return []
      const paidAssets = parts.reduce((sum, part) => sum + BigInt(part.paidAssets), 0n)
      const { tx, settledAt, policy } = first
      return [described(suite, policy.terms).then(about => ({ ...about, tx, paidAssets, at: Number(settledAt) }))]
    }),
  )
}

interface Policy {
  id: string
  mostAssets: string
  boundAt: string
  terms: Terms
}

/** The covers that were sold last; null where the chain has to be asked. */
export async function coversOfSubgraph(suite: Suite, since: bigint, count: number): Promise<CoverItem[] | null> {
  const { timestamp } = await suite.client.getBlock({ blockNumber: since || 1n }) // not every node has block 0
  const data = await askSubgraph<{ policies: Policy[] }>(
    suite,
    `policies(first: ${count}, orderBy: boundAt, orderDirection: desc, where: { boundAt_gte: "${timestamp}" }) {
      id mostAssets boundAt terms { asset { id } feed { specification } }
    }`,
  )
  return data
    ? Promise.all(
        data.policies.map(async ({ id, mostAssets, boundAt, terms }) => ({
          ...(await described(suite, terms)),
          ...{ policyId: BigInt(id), mostAssets: BigInt(mostAssets), at: Number(boundAt) },
        })),
      )
    : null
}
