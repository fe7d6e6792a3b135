import { type Asset, assetAt } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { juniorSharesAbi } from '@nexus/chain/abi/JuniorShares'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'

export const layers = ['senior', 'junior'] as const
export type LayerName = (typeof layers)[number]

interface Common {
  address: Address
  name: string
  symbol: string
  asset: Asset
  /** Unix seconds, of the last block. */
  now: number
  /** Free for new covers now. */
  capacityAssets: bigint
  /** The highest amount that covers already sold can still take. */
  lockedAssets: bigint
  /** Asked back, and not paid yet. */
  leavingAssets: bigint
}

export interface SeasonView extends Common {
  kind: 'seasons'
  season: number
  /** Open for deposits and exits, running, or waiting for its payout. */
  phase: 'open' | 'running' | 'waiting'
  startsAt: number
  endsAt: number
  /** As far as is known now: pauses move it. */
  paysOutAt: number
  /** Whether the season has the capital without which it backs nothing. */
  hasEnough: boolean
  minCapitalAssets: bigint
  minJuniorBps: number
  layers: Record<LayerName, { shares: Address; assets: bigint }>
}

/** A pool without seasons, which people leave through a queue. */
export interface QueueView extends Common {
  kind: 'queue'
  totalAssets: bigint
  noticeSeconds: number
}

export type PoolView = SeasonView | QueueView

/** @throws NexusError `no-such-pool` */
export async function viewPool(network: Readable, address: Address): Promise<PoolView> {
  const { client } = network
  const pool = { address, abi: riskPoolAbi } as const
  const found = await unlessRefused(() =>
    Promise.all([
      client.readContract({ ...pool, functionName: 'name' }),
      client.readContract({ ...pool, functionName: 'symbol' }),
      client.readContract({ ...pool, functionName: 'asset' }),
      client.readContract({ ...pool, functionName: 'capacityAssets' }),
      client.readContract({ ...pool, functionName: 'lockedAssets' }),
      client.readContract({ ...pool, functionName: 'noticeSeconds' }),
      client.getBlock(),
    ]),
  )
  if ('refusal' in found) throw inputError('no-such-pool', `${address} is not a pool: check the address`, { address })
  const [name, symbol, asset, capacityAssets, lockedAssets, noticeSeconds, { timestamp }] = found.value
  const common = {
    address,
    name,
    symbol,
    asset: await assetAt(network, asset),
    now: Number(timestamp),
    capacityAssets,
    lockedAssets,
  }
  const seasons = await unlessRefused(() =>
    client.readContract({ ...pool, abi: seasonPoolAbi, functionName: 'season' }),
  )
  if ('value' in seasons) return viewSeason(network, common, seasons.value, noticeSeconds)
  const [totalAssets, leavingAssets] = await withChainErrors(() =>
    Promise.all([client.readContract({ ...pool, functionName: 'totalAssets' }), leavingOf(network, address)]),
  )
  return { ...common, kind: 'queue', leavingAssets, totalAssets, noticeSeconds }
}

/** Shares that are asked back belong to the contract that issued them until they are paid. */
async function leavingOf({ client }: Readable, shares: Address): Promise<bigint> {
  const contract = { address: shares, abi: juniorSharesAbi } as const // both layers, and pools without seasons, have these functions
  const asked = await client.readContract({ ...contract, functionName: 'balanceOf', args: [shares] })
  return client.readContract({ ...contract, functionName: 'convertToAssets', args: [asked] })
}

async function viewSeason(
  network: Readable,
  common: Omit<Common, 'leavingAssets'>,
  season: bigint,
  noticeSeconds: number,
): Promise<SeasonView> {
  const { client } = network
  const pool = { address: common.address, abi: seasonPoolAbi } as const
  const [isOpen, startsAt, endsAt, paysOutAt, settings, juniorShares, senior, junior] = await withChainErrors(() =>
    Promise.all([
      client.readContract({ ...pool, functionName: 'isOpen' }),
      client.readContract({ ...pool, functionName: 'startsAt', args: [season] }),
      client.readContract({ ...pool, functionName: 'endsAt', args: [season] }),
      client.readContract({ ...pool, functionName: 'paysOutAt' }),
      client.readContract({ ...pool, functionName: 'settings' }),
      client.readContract({ ...pool, functionName: 'juniorShares' }),
      client.readContract({ ...pool, functionName: 'valueAssetsOf', args: [0] }),
      client.readContract({ ...pool, functionName: 'valueAssetsOf', args: [1] }),
    ]),
  )
  const leaving = await withChainErrors(() =>
    Promise.all([common.address, juniorShares].map(shares => leavingOf(network, shares))),
  )
  const { minCapitalAssets, minJuniorBps } = settings
  const capital = senior + junior
  // while a season runs, the pool itself says so: it then pays out from its start
  const hasEnough = isOpen
    ? capital > 0n && capital >= minCapitalAssets && junior * 10_000n >= capital * BigInt(minJuniorBps)
    : paysOutAt > startsAt
  return {
    ...common,
    kind: 'seasons',
    leavingAssets: leaving.reduce((sum, assets) => sum + assets, 0n),
    season: Number(season),
    phase: isOpen ? 'open' : common.now < endsAt ? 'running' : 'waiting',
    startsAt: Number(startsAt),
    endsAt: Number(endsAt),
    // before the start, the pool still reckons with a season that never gets its capital
    paysOutAt: isOpen ? Number(endsAt) + noticeSeconds : Number(paysOutAt),
    hasEnough,
    minCapitalAssets,
    minJuniorBps,
    layers: {
      senior: { shares: common.address, assets: senior },
      junior: { shares: juniorShares, assets: junior },
    },
  }
}

/** An account's share of one layer, or of a pool without seasons. */
export interface Holding {
  layer: LayerName | null
  /** Where its shares are: that contract takes deposits and gives them back. */
  contract: Address
  shares: bigint
  /** Their value now. */
  assets: bigint
  /** Asked back, and not to be had yet. */
  leaving: readonly { assets: bigint; from: number }[]
  /** Asked back, and to be had now. */
  claimableShares: bigint
  claimableAssets: bigint
  /** Held back by payouts for covers that were open, and free now. */
  released: readonly { season: number; assets: bigint }[]
}

export const holdingsOf = (network: Readable, pool: PoolView, account: Address): Promise<Holding[]> =>
  withChainErrors(async () =>
    pool.kind === 'queue'
      ? [await queueHolding(network, pool, account)]
      : Promise.all(layers.map(layer => seasonHolding(network, pool, layer, account))),
  )

async function seasonHolding(
  { client }: Readable,
  pool: SeasonView,
  layer: LayerName,
  account: Address,
): Promise<Holding> {
  const address = pool.layers[layer].shares
  const contract = { address, abi: juniorSharesAbi } as const // both layers have these functions
  const past = Array.from({ length: pool.season - 1 }, (_, n) => n + 1)
  const [shares, leaving, claimableShares, claimableAssets, released] = await Promise.all([
    client.readContract({ ...contract, functionName: 'balanceOf', args: [account] }),
    client.readContract({ ...contract, functionName: 'pendingRedeemRequest', args: [0n, account] }),
    client.readContract({ ...contract, functionName: 'maxRedeem', args: [account] }),
    client.readContract({ ...contract, functionName: 'maxWithdraw', args: [account] }),
    Promise.all(
      past.map(async season => ({
        season,
        assets: await client.readContract({
          ...contract,
          functionName: 'holdbackOf',
          args: [BigInt(season), account],
        }),
      })),
    ),
  ])
  const worth = (amount: bigint) =>
    client.readContract({ ...contract, functionName: 'convertToAssets', args: [amount] })
  return {
    ...{ layer, contract: address, shares, assets: await worth(shares) },
    leaving: leaving === 0n ? [] : [{ assets: await worth(leaving), from: pool.paysOutAt }],
    ...{ claimableShares, claimableAssets, released: released.filter(({ assets }) => assets > 0n) },
  }
}

async function queueHolding({ client, manifest }: Readable, pool: QueueView, account: Address): Promise<Holding> {
  const contract = { address: pool.address, abi: riskPoolAbi } as const
  const [shares, claimableShares, claimableAssets, requests] = await Promise.all([
    client.readContract({ ...contract, functionName: 'balanceOf', args: [account] }),
    client.readContract({ ...contract, functionName: 'maxRedeem', args: [account] }),
    client.readContract({ ...contract, functionName: 'maxWithdraw', args: [account] }),
    client.readContract({ ...contract, functionName: 'requestsOf', args: [account] }),
  ])
  const since = {
    ...contract,
    args: { controller: account },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const
  const events =
    requests.length === 0
      ? []
      : [
          ...(await readEvents(client, { ...since, eventName: 'RedeemRequest' })),
          ...(await readEvents(client, { ...since, eventName: 'RequestRequeued' })),
        ]
  const worth = (amount: bigint) =>
    client.readContract({ ...contract, functionName: 'convertToAssets', args: [amount] })
  const leaving = await Promise.all(
    requests.map(async requestId => {
      const pending = await client.readContract({
        ...contract,
        functionName: 'pendingRedeemRequest',
        args: [requestId, account],
      })
      // a request that was moved to the end of the queue waits anew
      const blocks = events.filter(one => one.args.requestId === requestId).map(one => Number(one.blockNumber))
      const { timestamp } = await client.getBlock({ blockNumber: BigInt(Math.max(0, ...blocks)) })
      return { assets: await worth(pending), from: Number(timestamp) + pool.noticeSeconds }
    }),
  )
  return {
    ...{ layer: null, contract: pool.address, shares, assets: await worth(shares) },
    leaving: leaving.filter(({ assets }) => assets > 0n),
    ...{ claimableShares, claimableAssets, released: [] },
  }
}

/** All that an account can have now. */
export const readyAssets = ({ claimableAssets, released }: Holding): bigint =>
  released.reduce((sum, { assets }) => sum + assets, claimableAssets)

/** Reads when a season starts, in unix seconds. */
export const readSeasonStart = ({ client }: Readable, address: Address, season: number): Promise<number> =>
  withChainErrors(() =>
    client.readContract({ address, abi: seasonPoolAbi, functionName: 'startsAt', args: [BigInt(season)] }),
  ).then(Number)
