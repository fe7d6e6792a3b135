import { type Asset, assetAt } from '@nexus/actions/asset'
import { findSold, salesIn, settlementsIn } from '@nexus/cover/legacy/sold'
import { unlessUnreadable } from '@nexus/evidence/onchain/feed'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Address, Hex } from 'viem'
import { atLeast } from '../chain/newest.ts'
import type { Suite } from '../chain/open.ts'
import { feedOf } from '../cover/read.ts'
import { keepOnce } from '../ui/read.ts'
import { sinceWhen } from './since.ts'

const MAX_LISTED = 5

interface Described {
  /** Null where nobody can read how it measures. */
  feed: FeedSpec | null
  asset: Asset
  /** Unix seconds: when it was paid, or sold. */
  at: number
}

export interface PayoutItem extends Described {
  tx: Hex
  paidAssets: bigint
}

export interface CoverItem extends Described {
  policyId: bigint
  mostAssets: bigint
}

interface Found {
  blockNumber: bigint
  logIndex: number
}
const newestFirst = (a: Found, b: Found) => Number(b.blockNumber - a.blockNumber) || b.logIndex - a.logIndex

/** The subject of a policy, and when something happened to it. */
const described = (suite: Suite, policyId: bigint, blockNumber: bigint): Promise<Described> =>
  keepOnce(`policy ${policyId} in ${blockNumber}`, async () => {
    const [sold, { timestamp }] = await Promise.all([findSold(suite, policyId), suite.client.getBlock({ blockNumber })])
    const terms = sold?.parts[0]?.terms
    if (!terms) throw new Error(`policy ${policyId} has no terms`)
    const [feed, asset] = await Promise.all([
      feedOf(suite, terms.feedId).catch(unlessUnreadable),
      assetAt(suite, terms.asset),
    ])
    return { feed, asset, at: Number(timestamp) }
  })

export async function recentPayouts(suite: Suite, since?: bigint): Promise<PayoutItem[]> {
  const fromBlock = since ?? (await sinceWhen(suite))
  const paid = await atLeast(suite, { since: fromBlock, count: MAX_LISTED }, async from =>
    (await settlementsIn(suite, { fromBlock: from })).filter(({ args }) => args.paidAssets > 0n).sort(newestFirst),
  )
  return Promise.all(
    paid.slice(0, MAX_LISTED).map(async ({ args: { policyId, paidAssets }, blockNumber, transactionHash }) => {
      return { tx: transactionHash, paidAssets, ...(await described(suite, policyId, blockNumber)) }
    }),
  )
}

/** Every payout since the deployment. */
export async function allPayouts(suite: Suite): Promise<(Described & { paidAssets: bigint })[]> {
  const paid = (await settlementsIn(suite, { fromBlock: suite.chain.firstBlock })).filter(
    one => one.args.paidAssets > 0n,
  )
  return Promise.all(
    paid.map(async ({ args: { policyId, paidAssets }, blockNumber }) => ({
      paidAssets,
      ...(await described(suite, policyId, blockNumber)),
    })),
  )
}

/**
 * Covers, newest first.
 * @param holder only those that were sold to this account, however long ago
 * @param count of the others
 */
export async function findCovers(suite: Suite, holder?: Address, count = MAX_LISTED): Promise<CoverItem[]> {
  const fromBlock = holder ? suite.chain.firstBlock : await sinceWhen(suite)
  const found = await atLeast(suite, { since: fromBlock, count: holder ? undefined : count }, async from =>
    (await salesIn(suite, { fromBlock: from, ...(holder ? { holder } : {}) })).sort(newestFirst),
  )
  return Promise.all(
    found.slice(0, holder ? undefined : count).map(async ({ args: { policyId, mostAssets }, blockNumber }) => {
      return { policyId, mostAssets, ...(await described(suite, policyId, blockNumber)) }
    }),
  )
}
