import { viewPool } from '@nexus/cover/legacy/pool/read'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { describePool, type PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { isPoolId } from '@nexus/cover/onchain/pools/read'
import type { Directory, PoolRow } from '@nexus/lib/directory/types'
import type { Hex } from 'viem'
import { z } from 'zod'
import { BOND_LIMIT_ZERO, PAYS_DURING_DISPUTE } from '../../pool/terms-text.ts'
import type { CommandNetwork } from '../../shared/network.ts'
import { poolOf } from '../../shared/suite.ts'
import { own } from '../own-words.ts'
import { nextPage, readPage, skipInput, UNREADABLE } from '../page.ts'
import { tool } from '../tool.ts'
import {
  amountText,
  assetOfPool,
  formatUtcSeconds,
  legacyPoolRows,
  localName,
  ownAsset,
  poolStateText,
  sellerText,
  sharesText,
  unlistedAssetText,
} from '../wording.ts'
import { offerAnswer } from './pool-cover.ts'

const MAX_POOLS = 25
const MAX_OFFERS = 12

export const showPools = tool({
  name: 'show_pools',
  title: 'Show pools',
  description:
    'Without an ID, lists the pools that back covers, each with its capital, the part that no open cover can take ("free"), and what it can still insure ("capacity"). With an ID or name, also says until when; for a pool with fixed offers, also each cover that it sells, with price and ID.',
  input: z.object({
    pool: z.string().optional().describe('Name, address or ID of a pool, as this tool lists them'),
    firstOffer: z.int().min(0).default(0).describe('For pools with many offers: begin with this one'),
    skip: skipInput('of the newest pools with fixed offers'),
  }),
  answer: ({ pool, firstOffer, skip }, world) =>
    world.onChain(async network => {
      if (pool === undefined) return listPools(network, await world.directory(), skip)
      return isPoolId(pool) ? offersOf(network, pool, firstOffer) : onePool(network, pool)
    }),
})

async function onePool({ client, manifest }: CommandNetwork, name: string) {
  const found = await viewPool({ client, manifest }, poolOf(manifest, name))
  const asset = ownAsset(manifest, found.asset)
  const capital = found.kind === 'queue' ? found.totalAssets : found.layers.senior.assets + found.layers.junior.assets
  return {
    pool: found.address,
    name: found.name && localName(found.name),
    capital: amountText(capital, asset),
    capacity: amountText(found.capacityAssets, asset),
    ...legacyPoolRows(manifest, found),
  }
}

async function listPools(network: CommandNetwork, directory: Directory, skip: number) {
  const query = { assets: 'any', orderBy: 'newest', offset: skip, limit: MAX_POOLS } as const
  const { rows, unreadable, total } = await directory.pools(query)
  const names = Object.keys(network.manifest.pools)
  const ofNamed = await readPage(
    names,
    name => ({ pool: localName(name) }),
    async name => {
      const { capital, capacity } = await onePool(network, name)
      return { pool: localName(name), capital, capacity }
    },
  )
  const ofOpened = [
    ...rows.map(pool => ({ pool: pool.poolId, state: pool.state, ...moneyAnswer(pool) })),
    ...unreadable.map(({ id }) => ({ pool: id, problem: UNREADABLE })),
  ]
  const shown = ofOpened.map(({ pool }) => pool)
  return {
    pools: names.map(localName),
    poolsWithFixedOffers: shown,
    money: [...ofNamed, ...ofOpened],
    ...(total > shown.length && { note: own`${shown.length} of ${total} with fixed offers` }),
    ...nextPage(skip + ofOpened.length, total),
  }
}

function moneyAnswer(pool: PoolDescription | PoolRow) {
  const asset = assetOfPool(pool)
  return {
    capital: amountText(pool.capitalAssets, asset),
    free: amountText(pool.freeAssets, asset),
    capacity: amountText(pool.capacityAssets, asset),
  }
}

async function offersOf(network: CommandNetwork, poolId: Hex, first: number) {
  // `getPool` would read every offer, and a stranger's pool can have thousands.
  const pool = await describePool(network, poolId)
  const covers = await readPage(
    pool.coverIds.slice(first, first + MAX_OFFERS),
    id => ({ id }),
    async id => offerAnswer(await describeOffer(network, id, { pool })),
  )
  const next = first + covers.length
  return {
    pool: pool.poolId,
    ...(!pool.isAssetListed && { warning: unlistedAssetText(pool) }),
    asset: assetOfPool(pool).symbol,
    now: poolStateText(pool),
    seller: sellerText(pool),
    ...(pool.isBondLimitZero && { sales: own`${BOND_LIMIT_ZERO}` }),
    ...(pool.paysDuringDispute && { disputes: own`${PAYS_DURING_DISPUTE}` }),
    ...(pool.shares.length > 0 && { premiumShares: sharesText(pool.shares) }),
    ...moneyAnswer(pool),
    deposits: own`until ${formatUtcSeconds(pool.startsAt)}`,
    soldUntil: formatUtcSeconds(pool.endsAt),
    covers,
    ...(next < pool.coverIds.length && { next: own`call again with firstOffer ${next}` }),
  }
}
