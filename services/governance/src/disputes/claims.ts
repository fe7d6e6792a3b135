/** Who can claim how much of the bonds that a slashing takes, and what is then left for the commons. */
import { type Backing, canBondsRepay, createBackingReader } from '@nexus/cover/onchain/pools/backing'
import { poolIdOf } from '@nexus/cover/onchain/pools/read'
import { min } from '@nexus/kit/bigint'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, parseAbi } from 'viem'
import { type CoverAtStake, listCoversOfPack, readPack } from './covers.ts'

const earlierSalesAbi = parseAbi([
  'event PolicyBound(uint256 indexed policyId, bytes32 indexed termsHash, address indexed holder, address pool, uint256 premiumAssets, uint256 mostAssets)',
  'event CoverBound(uint256 indexed policyId, bytes32 indexed coverHash, address indexed holder, uint256 premiumAssets, uint256 mostAssets)',
])

export interface CoverClaim {
  coverId: Hex
  backing: Backing
  /** The most that its holders or its pool can get, in the token of the bonds. Bonds repay only a loss, which can be 0. */
  maxAssets: bigint
}

export interface BondClaims {
  /** The sold covers of pools that count the evidence, open or closed. The largest claim comes first. */
  covers: CoverClaim[]
  /** Contracts of an earlier release have sold covers. Those need no listing, and can claim up to all of the rest. */
  hasEarlierCovers: boolean
  /** The most that all covers together can get. */
  maxAssets: bigint
  /** What the commons then get. Losses from other false evidence of the same committee are paid before them too. */
  minCommonsAssets: bigint
}

/** A cover with several parts or windows can pay for some of them, and also refund the premium of those without evidence. */
export function maxLossOf({ soldAssets, premiumAssets, terms }: CoverAtStake): bigint {
  const hasWindows = terms.parts.some(part => [part, ...part.fallbacks].some(({ windows }) => windows !== null))
  if (terms.isBasket || hasWindows) return soldAssets + premiumAssets
  return soldAssets > premiumAssets ? soldAssets : premiumAssets
}

async function hasEarlierSales({ client, manifest }: ChainReader): Promise<boolean> {
  const books = [manifest.policyBook, manifest.covers?.book].flatMap(book => book ?? [])
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const sales = books.map(address => readEvents(client, { address, abi: earlierSalesAbi, fromBlock, strict: true }))
  return (await Promise.all(sales)).some(events => events.length > 0)
}

/** @param restAssets the lost bonds, less the rewards */
export async function forecastClaims(chain: ChainReader, aepId: Hex, restAssets: bigint): Promise<BondClaims> {
  const [[, { to }], sold, readBacking, hasEarlierCovers] = await Promise.all([
    readPack(chain, aepId),
    listCoversOfPack(chain, aepId),
    createBackingReader(chain),
    hasEarlierSales(chain),
  ])
  const claims = sold.map(async (cover): Promise<CoverClaim> => {
    const { coverId, asset } = cover
    const backing = await readBacking({ poolId: poolIdOf(coverId), asset }, { firstAt: to, lastAt: to })
    return { coverId, backing, maxAssets: canBondsRepay(backing) ? min(maxLossOf(cover), restAssets) : 0n }
  })
  const covers = (await Promise.all(claims)).sort((a, b) => Number(b.maxAssets - a.maxAssets))
  const claimed = covers.reduce((sum, cover) => sum + cover.maxAssets, 0n)
  const maxAssets = hasEarlierCovers ? restAssets : min(claimed, restAssets)
  return { covers, hasEarlierCovers, maxAssets, minCommonsAssets: restAssets - maxAssets }
}
