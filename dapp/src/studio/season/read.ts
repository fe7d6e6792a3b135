import { describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { describePool } from '@nexus/cover/onchain/pools/describe-pool'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import type { Suite } from '../../chain/open.ts'
import { readGroup } from '../../group/lazy.tsx'
import { cachedFeeds, keepingTerms } from '../../pools/read.ts'

export async function readSeason(suite: Suite, poolId: Hex) {
  const network = keepingTerms(suite)
  const pool = await describePool(network, poolId)
  const [covers, purchases] = await Promise.all([
    Promise.all(pool.coverIds.map(id => describeCover(network, id, { pool, readFeed: cachedFeeds(suite) }))),
    readEvents(suite.client, {
      ...coverPoolsOf(suite.manifest),
      eventName: 'CoverBought',
      args: { coverId: pool.coverIds.map(BigInt) },
      fromBlock: BigInt(suite.manifest.deployedAtBlock),
      strict: true,
    } as const),
  ])
  // A group's cover is the only offer of its pool.
  const group = covers[0] ? await readGroup(suite, covers[0]) : null
  return { pool, covers, group, purchases: purchases.length }
}
