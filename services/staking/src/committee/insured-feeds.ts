/** What rests on the operators' evidence: in each token, and on each feed. */

import { type Asset, assetAt, isListedAsset } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { coverAssetsOf } from '@nexus/cover/onchain/insured'
import { type CoverParts, readCoverParts } from '@nexus/cover/onchain/pools/parts'
import { coverPoolsOf, poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { coverStatuses, type PoolCover } from '@nexus/cover/onchain/pools/settle'
import { WAD } from '@nexus/kit/bigint'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { readPoolsVersion } from '@nexus/runtime/pools/version'
import { type Address, getAddress, type Hex } from 'viem'

export interface FeedExposure {
  feedId: Hex
  /** What open covers of all pools and plans can still pay on this feed. */
  coverAssets: bigint
  /** The part that no dispute holds up. Null on pools of the first version, where one limit for all feeds applies. */
  duringDisputeAssets: bigint | null
}

export interface TokenExposure {
  /** A token that does not tell its unit is counted in base units. */
  asset: Asset
  /** Whether the manifest lists the token. Any other can give itself a false symbol. */
  isListed: boolean
  /** The sums insured of open policies and covers. */
  coverAssets: bigint
  /** The largest first. Policies of earlier contracts are in none of them. */
  feeds: FeedExposure[]
}

interface OpenCover {
  token: Address
  paysDuringDispute: boolean | null
  /** By feed. */
  payable: Map<Hex, bigint>
}

/** Every token in which something is insured. */
export async function readTokenExposures(chain: ChainReader): Promise<TokenExposure[]> {
  const { client, manifest } = chain
  const [covers, ofEarlierPools] = await withChainErrors(() =>
    Promise.all([
      readOpenCovers(chain),
      Promise.all(
        Object.values(manifest.pools).map(address =>
          client.readContract({ address, abi: riskPoolAbi, functionName: 'asset' }),
        ),
      ),
    ]),
  )
  const tokens = [...Object.values(manifest.assets), ...ofEarlierPools, ...covers.map(({ token }) => token)]
  const all = await Promise.all(
    [...new Set(tokens.map(token => getAddress(token)))].map(async (address): Promise<TokenExposure> => {
      const isListed = isListedAsset(manifest, address)
      // A stranger's token can fail in any way, and must not hide the others.
      const asset = await assetAt(chain, address).catch((error: unknown) => {
        if (isListed) throw error
        return { address, symbol: 'base units', decimals: 0 }
      })
      const feeds = sumByFeed(covers.filter(({ token }) => token === address))
      return { asset, isListed, coverAssets: await coverAssetsOf(chain, asset), feeds }
    }),
  )
  return all.filter(({ coverAssets }) => coverAssets > 0n)
}

function sumByFeed(covers: readonly OpenCover[]): FeedExposure[] {
  const feeds = new Map<Hex, FeedExposure>()
  for (const { payable, paysDuringDispute } of covers)
    for (const [feedId, assets] of payable) {
      const before = feeds.get(feedId)
      const advanced = (before?.duringDisputeAssets ?? 0n) + (paysDuringDispute ? assets : 0n)
      feeds.set(feedId, {
        feedId,
        coverAssets: (before?.coverAssets ?? 0n) + assets,
        duringDisputeAssets: paysDuringDispute === null ? null : advanced,
      })
    }
  return [...feeds.values()].sort((a, b) => Number(b.coverAssets - a.coverAssets))
}

async function readOpenCovers(chain: ChainReader): Promise<OpenCover[]> {
  const { client, manifest } = chain
  if (!manifest.contracts?.['CoverPools']) return []
  const pools = coverPoolsOf(manifest)
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const [version, products, bought] = await Promise.all([
    readPoolsVersion(chain),
    client.readContract({ ...pools, functionName: 'products' }),
    readEvents(client, { ...pools, eventName: 'CoverBought', strict: true, fromBlock } as const),
  ])
  const open: OpenCover[] = []
  for (const coverId of new Set(bought.map(({ args }) => args.coverId))) {
    const cover = await client.readContract({ ...pools, functionName: 'coverOf', args: [coverId] })
    if (coverStatuses[cover.status] !== 'open' || cover.soldAssets === 0n) continue
    const args = [BigInt(poolIdOf(tokenIdText(coverId)))] as const
    const [pool, ledger, parts] = await Promise.all([
      client.readContract({ ...pools, functionName: 'poolOf', args }),
      version === 1 ? null : client.readContract({ ...pools, functionName: 'poolLedgerOf', args }),
      readCoverParts(chain, cover.offer, { version, products }),
    ])
    const paysDuringDispute = ledger?.paysDuringDispute ?? null
    open.push({ token: pool.asset, paysDuringDispute, payable: payableByFeed(parts, cover) })
  }
  return open
}

/** The most that each feed can make a cover pay: through the parts that read it, first or as a fallback. */
function payableByFeed({ parts, limit }: CoverParts, { soldAssets, payoutWad }: PoolCover): Map<Hex, bigint> {
  const unpaid = soldAssets - (soldAssets * payoutWad) / WAD
  const payable = new Map<Hex, bigint>()
  for (const part of parts)
    for (const feedId of new Set([part, ...part.fallbacks].map(({ product }) => product.feedId))) {
      const assets = (payable.get(feedId) ?? 0n) + (soldAssets * part.limit) / limit
      payable.set(feedId, assets < unpaid ? assets : unpaid)
    }
  return payable
}
