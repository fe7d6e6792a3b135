/** Lists the money that rests on a component or a feed. Each feed names its code by hash, so this is known before a vote. */

import type { Asset } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { listGenerationsOf } from '@nexus/chain/generations'
import { readPackReference } from '@nexus/evidence/marketplace/reference'
import { cachedFeedReader } from '@nexus/evidence/onchain/feed'
import { listFeedCode } from '@nexus/evidence/recall/code'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Hex } from 'viem'
import { readCoverParts } from '../onchain/pools/parts.ts'
import { assetOfPool, coverAt, poolIdOf, tokenIdText } from '../onchain/pools/read.ts'
import { coverStatuses } from '../onchain/pools/settle.ts'
import { payoutOf } from '../onchain/pools/shares.ts'
import { soldCovers } from '../onchain/pools/sold.ts'
import { isCappedByStanding } from './cap-risk.ts'
import { type CoverNeed, listNeeds } from './needs.ts'

/** A cover that is sold and not settled. Times are unix seconds. */
export interface OpenCover {
  coverId: Hex
  asset: Asset
  /** The sum insured, less what has been paid. */
  openAssets: bigint
  premiumAssets: bigint
  from: number
  to: number
  needs: CoverNeed[]
  /** Whether the standing of a model can cap its feeds. */
  isCappable: boolean
}

/** Lists the open covers of one generation. */
export async function listOpenCoversOf(network: Readable): Promise<OpenCover[]> {
  const sold = [...(await soldCovers(network)).keys()].map(tokenIdText)
  if (sold.length === 0) return []
  const readFeed = cachedFeedReader(network)
  const isCappable = await isCappedByStanding(network)
  const found = sold.map(async (coverId): Promise<OpenCover[]> => {
    const { offer, status, soldAssets, premiumAssets, payoutWad } = await coverAt(network, coverId)
    if (coverStatuses[status] !== 'open' || soldAssets === 0n) return []
    const [asset, { parts }] = await Promise.all([
      assetOfPool(network, poolIdOf(coverId)),
      readCoverParts(network, offer),
    ])
    const openAssets = soldAssets - payoutOf(soldAssets, payoutWad)
    const needs = await listNeeds(parts, readFeed)
    return [{ coverId, asset, openAssets, premiumAssets, from: offer.from, to: offer.to, needs, isCappable }]
  })
  return (await Promise.all(found)).flat()
}

/** Lists the open covers of all generations, because they share one component registry. */
export async function listOpenCovers(network: Readable): Promise<OpenCover[]> {
  const generations = listGenerationsOf(network.manifest, ({ contracts }) => contracts?.['CoverPools'])
  return (await Promise.all(generations.map(manifest => listOpenCoversOf({ ...network, manifest })))).flat()
}

export interface Content {
  componentId: Hex
  /** As in ComponentKind. */
  kind: number
  contentHash: Hex
}

/** Says whether a feed runs a component as its model or reader, or names it as its marketplace pack. */
export const restsOn = (feed: FeedSpec, { componentId, kind, contentHash }: Content): boolean =>
  listFeedCode(feed).some(code => code.kind === kind && code.codeHash === contentHash) ||
  readPackReference(feed)?.componentId === componentId

/** Keeps the covers that need a feed of some kind, each with those needs only. */
export const narrowCovers = (
  covers: readonly OpenCover[],
  isMeant: (need: CoverNeed, cover: OpenCover) => boolean,
): OpenCover[] =>
  covers
    .map(cover => ({ ...cover, needs: cover.needs.filter(need => isMeant(need, cover)) }))
    .filter(({ needs }) => needs.length > 0)

export interface CoverTotal {
  asset: Asset
  count: number
  openAssets: bigint
  premiumAssets: bigint
}

/** Adds up covers, for each token. */
export function sumCovers(covers: readonly OpenCover[]): CoverTotal[] {
  const totals = new Map<string, CoverTotal>()
  for (const { asset, openAssets, premiumAssets } of covers) {
    const total = totals.get(asset.address) ?? { asset, count: 0, openAssets: 0n, premiumAssets: 0n }
    total.count++
    total.openAssets += openAssets
    total.premiumAssets += premiumAssets
    totals.set(asset.address, total)
  }
  return [...totals.values()]
}

/** Returns the last moment for the evidence of these covers. */
export const lastDueAt = (covers: readonly OpenCover[]): number =>
  covers.flatMap(({ needs }) => needs).reduce((last, { dueAt }) => Math.max(last, dueAt), 0)
