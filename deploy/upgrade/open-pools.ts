/** The pools of a generation that still sell or insure, and those of them for which its retirement waits. */

import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { generationOf } from '@nexus/chain/generations'
import { readIsListed } from '@nexus/cover/onchain/pools/listing'
import {
  coverAt,
  coverPoolsOf,
  type OfferPool,
  openedPools,
  poolIdOf,
  tokenIdText,
  viewOfferPool,
} from '@nexus/cover/onchain/pools/read'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { roleId } from '@nexus/governance/powers/roles'
import { DAY } from '@nexus/kit/time'
import { isProvider } from '@nexus/payments/payouts/duties/owed'
import { readEvents } from '@nexus/runtime/events/read'
import type { DeployedNetwork } from '../network/network.ts'

/** Long enough for a yearly cover that was sold a year ahead. */
const OTHER_POOLS_SECONDS = 730 * DAY

export interface OpenItem {
  /** The sales of a pool that has capital, or one of its open covers. */
  kind: 'sales' | 'cover'
  pool: OfferPool
  /** Unix seconds. It may have passed. */
  endsAt: number
  insuredAssets: bigint
  /** Whether the retirement waits for it. */
  isAwaited: boolean
}

/** When the next generation got its roles. Undefined until then. */
async function findUpgrade({ client, manifest }: DeployedNetwork) {
  const [granted] = await readEvents(client, {
    address: manifest.accessManager,
    abi: accessManagerAbi,
    eventName: 'RoleGranted',
    args: { roleId: roleId('COMMITTEE', generationOf(manifest) + 1) },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  return granted && { blockNumber: granted.blockNumber, at: granted.args.since }
}

/**
 * Anyone can open a pool for any date, with two base units. So a retirement waits without limit only for the network's own pools: those
 * that it guarantees, or from which its bridge has bought. Any other pool must be older than the upgrade, and end in time.
 * @param otherPoolsUntil that time, in unix seconds; by default two years after the upgrade
 */
export async function listOpenItems(
  network: DeployedNetwork,
  now: number,
  otherPoolsUntil?: number,
): Promise<OpenItem[]> {
  const { client, manifest } = network
  const poolIds = await openedPools(network, Object.values(manifest.assets))
  if (poolIds.length === 0) return []
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const [upgrade, bought] = await Promise.all([
    findUpgrade(network),
    readEvents(client, { ...coverPoolsOf(manifest), eventName: 'CoverBought', fromBlock, strict: true }),
  ])
  const salesByPool = Map.groupBy(bought, ({ args }) => poolIdOf(tokenIdText(args.coverId)))
  const limit = otherPoolsUntil ?? (upgrade?.at ?? now) + OTHER_POOLS_SECONDS
  const provider = manifest.officers?.provider

  const found = poolIds.map(async poolId => {
    const sales = salesByPool.get(poolId) ?? []
    const coverIds = new Set(sales.map(({ args }) => tokenIdText(args.coverId)))
    const [pool, isGuaranteed, covers] = await Promise.all([
      viewOfferPool(network, poolId),
      readIsListed(network, poolId),
      Promise.all([...coverIds].map(id => coverAt(network, id))),
    ])
    const isOwn = isGuaranteed || sales.some(({ args }) => provider && isProvider(manifest, provider, args.payer))
    const isOlder = !upgrade || pool.opening.blockNumber <= upgrade.blockNumber
    const toItem = (kind: OpenItem['kind'], endsAt: number, insuredAssets: bigint): OpenItem => ({
      kind,
      pool,
      endsAt,
      insuredAssets,
      // A cover that nobody measures can stay open for ten years after its end, so the present counts too.
      isAwaited: isOwn || (isOlder && Math.max(now, endsAt) <= limit),
    })
    const open = covers
      .filter(({ status, soldAssets }) => coverStatuses[status] === 'open' && soldAssets > 0n)
      .map(({ offer, soldAssets }) => toItem('cover', offer.to, soldAssets))
    const isSelling = now < pool.endsAt && pool.juniorAssets + pool.seniorAssets > 0n
    return isSelling ? [toItem('sales', pool.endsAt, 0n), ...open] : open
  })
  return (await Promise.all(found)).flat()
}
