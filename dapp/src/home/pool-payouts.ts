import { readCoverParts } from '@nexus/cover/onchain/pools/parts'
import { assetOfPool, coverAt, coverPoolsOf, poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import { unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { atLeast } from '../chain/newest.ts'
import type { Suite } from '../chain/open.ts'
import { feedOf } from '../cover/read.ts'
import { keepOnce } from '../ui/read.ts'
import type { Item } from './recent.ts'

interface Counted {
  args: { coverId: bigint; payoutWad: bigint }
  blockNumber: bigint
  transactionHash: Hex
}

async function describe(suite: Suite, { args, blockNumber, transactionHash }: Counted): Promise<Item> {
  const coverId = tokenIdText(args.coverId)
  const [{ offer, soldAssets }, asset, { timestamp }] = await Promise.all([
    coverAt(suite, coverId),
    assetOfPool(suite, poolIdOf(coverId)),
    suite.client.getBlock({ blockNumber }),
  ])
  const { feedId } = (await readCoverParts(suite, offer)).parts[0].product
  return {
    href: `#/payout/${transactionHash}`,
    feed: await keepOnce(`feed ${feedId}`, () => feedOf(suite, feedId).catch(unlessUnreadable)),
    assets: payoutOf(soldAssets, args.payoutWad),
    asset,
    at: Number(timestamp),
  }
}

/** The last settlement of each cover that pays, newest first. */
export async function recentPoolPayouts(suite: Suite, since: bigint, count: number): Promise<Item[]> {
  if (!suite.manifest.contracts?.['CoverPools']) return []
  const query = { ...coverPoolsOf(suite.manifest), eventName: 'ReadingCounted', strict: true } as const
  const paying = await atLeast(suite, { since, count }, async fromBlock => {
    const counted = (await readEvents(suite.client, { ...query, fromBlock })).filter(({ args }) => args.payoutWad > 0n)
    return [...new Map(counted.map(event => [event.args.coverId, event])).values()]
  })
  const newest = paying.sort((a, b) => Number(b.blockNumber - a.blockNumber)).slice(0, count)
  const items = await Promise.all(
    newest.map(event => keepOnce(`paid ${event.args.coverId} ${event.transactionHash}`, () => describe(suite, event))),
  )
  return items.filter(({ assets }) => assets > 0n) // anybody can settle covers that nobody bought
}
