import type { Asset } from '@nexus/cover/onchain/asset'
import { coverPoolsOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import type { FeedSpec } from '@nexus/kit/feed'
import { readEvents } from '@nexus/runtime/events'
import type { Address, Hex } from 'viem'
import { atLeast } from '../chain/newest.ts'
import type { Suite } from '../chain/open.ts'
import { keepOnce } from '../ui/read.ts'

/** Something that happened to a cover of a pool. */
export interface PoolItem {
  coverId: Hex
  feed: FeedSpec | null
  asset: Asset
  assets: bigint
  /** Unix seconds. */
  at: number
}

/** The subject of a cover does not change, so that lists ask for it once. */
const described = (suite: Suite, coverId: Hex, blockNumber: bigint) =>
  keepOnce(`cover ${coverId} in ${blockNumber}`, async () => {
    const { readOffer } = await import('./read.ts') // the first page is shown without it
    const [{ untrusted, pool }, { timestamp }] = await Promise.all([
      readOffer(suite, coverId),
      suite.client.getBlock({ blockNumber }),
    ])
    return { coverId, feed: untrusted?.feed ?? null, asset: pool.asset, at: Number(timestamp) }
  })

/** Covers that were bought, newest first. @param holder only those for this account */
export async function boughtCovers(
  suite: Suite,
  { fromBlock, count, holder }: { fromBlock: bigint; count?: number; holder?: Address },
): Promise<PoolItem[]> {
  if (!suite.manifest.contracts?.['CoverPools']) return []
  const bought = await atLeast(suite, { since: fromBlock, count }, from =>
    readEvents(suite.client, {
      ...coverPoolsOf(suite.manifest),
      eventName: 'CoverBought',
      strict: true,
      fromBlock: from,
      args: holder ? { holder } : {},
    } as const),
  )
  const newest = bought.reverse().slice(0, count)
  return Promise.all(
    newest.map(async ({ args, blockNumber }) => ({
      ...(await described(suite, tokenIdText(args.coverId), blockNumber)),
      assets: args.coverAssets,
    })),
  )
}
