/** Reads what the component registry says of a feed now: of its model, its reader, its marketplace pack, and the feed itself. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { componentStatuses } from '@nexus/chain/states'
import { type PackReference, readPackReference } from '@nexus/evidence/marketplace/reference'
import { type FeedCode, isRecalled, listFeedCode, standingAbi } from '@nexus/evidence/recall/code'
import { readStop } from '@nexus/evidence/recall/stops'
import type { FeedSpec } from '@nexus/kit/feed'
import { type Address, type Hex, zeroHash } from 'viem'
import type { FeedReader } from '../onchain/pools/describe-parts.ts'
import type { CoverParts } from '../onchain/pools/parts.ts'

export interface Standing {
  componentId: Hex
  /** As in ComponentKind. */
  kind: number
  publisher: Address
  status: Exclude<(typeof componentStatuses)[number], 'none'>
  /** 1 to 4; 0 if it was never certified. */
  conformanceLevel: number
  /** The highest evidence level that its covers may ask for. */
  eql: number
  /** Unix seconds; 0 if it was never certified. */
  expiresAt: number
}

export interface FeedStanding {
  feedId: Hex
  /** The standing is null for code that was never certified. */
  code: { role: FeedCode['role']; standing: Standing | null }[]
  /** Null for a feed that names no marketplace pack. The standing is null if the registry has no such component. */
  pack: (PackReference & { standing: Standing | null }) | null
  /** The seats have stopped its evidence. */
  isStopped: boolean
}

/** Returns the standing of a component, or null if the registry has none of this ID. */
export async function readComponentStanding(
  { client, manifest }: Readable,
  componentId: Hex,
): Promise<Standing | null> {
  const address = manifest.registries?.component
  if (!address) return null
  const call = { address, abi: standingAbi, args: [componentId] } as const
  return withChainErrors(async () => {
    const [conformanceLevel, number, expiresAt] = await client.readContract({ ...call, functionName: 'standingOf' })
    const status = componentStatuses[number] ?? 'none'
    if (status === 'none') return null
    const [publisher, kind, , , eql] = await client.readContract({ ...call, functionName: 'componentOf' })
    return { componentId, kind, publisher, status, conformanceLevel, eql, expiresAt }
  })
}

async function readCodeStanding(network: Readable, { kind, codeHash }: FeedCode): Promise<Standing | null> {
  const address = network.manifest.registries?.component
  if (!address) return null
  const holder = await withChainErrors(() =>
    network.client.readContract({ address, abi: standingAbi, functionName: 'holderOf', args: [kind, codeHash] }),
  )
  return holder === zeroHash ? null : readComponentStanding(network, holder)
}

export async function readFeedStanding(network: Readable, feedId: Hex, feed: FeedSpec): Promise<FeedStanding> {
  const reference = readPackReference(feed)
  const [code, pack, isStopped] = await Promise.all([
    Promise.all(
      listFeedCode(feed).map(async one => ({ role: one.role, standing: await readCodeStanding(network, one) })),
    ),
    reference && readComponentStanding(network, reference.componentId),
    readStop(network, feedId),
  ])
  return { feedId, code, pack: reference && { ...reference, standing: pack }, isStopped: isStopped === true }
}

/** Reads the standing of each feed of a cover, with those of its fallbacks. A feed that nobody can read has none. */
export async function readCoverStanding(
  network: Readable,
  { parts }: Pick<CoverParts, 'parts'>,
  readFeed: FeedReader,
): Promise<FeedStanding[]> {
  const feedIds = new Set(parts.flatMap(part => [part, ...part.fallbacks]).map(({ product }) => product.feedId))
  const found = [...feedIds].map(async feedId => {
    const feed = await readFeed(feedId)
    return feed ? [await readFeedStanding(network, feedId, feed)] : []
  })
  return (await Promise.all(found)).flat()
}

/** Says whether the seats have recalled a feed's model or reader, or stopped the feed. */
export const isFeedRecalled = ({ code, isStopped }: FeedStanding): boolean =>
  isStopped || code.some(({ standing }) => isRecalled(standing?.status))
