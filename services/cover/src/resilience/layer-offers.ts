/** Reads the layers that a rail can buy, and those that it has bought. */

import type { Readable } from '@nexus/actions/reading'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import type { OfferDescription } from '../onchain/pools/describe-offer.ts'
import { readDeposits } from '../onchain/pools/describe-pool.ts'
import { coverPoolsOf, tokenIdText } from '../onchain/pools/read.ts'

/** Why a treasury cannot cede to this offer; null if it can, now or when the sale begins. */
export async function findObstacle(
  network: Readable,
  treasury: Address,
  { pool, sale, suspension, subsidy, capacityAssets }: OfferDescription,
): Promise<string | null> {
  if (sale === 'closed') return 'its sale has ended'
  if (subsidy || pool.isManagerSeller) return 'only its own seller can buy it'
  if (suspension) return `its sale is suspended (${suspension})`
  if (capacityAssets === 0n) return 'its pool has no free capital'
  const own = await readDeposits(network, pool.poolId, treasury)
  const isOwn = own.juniorAssets + own.seniorAssets === pool.capitalAssets
  return isOwn ? 'all its capital is that of the rail, which would pay itself' : null
}

export interface BoughtLayer {
  coverId: Hex
  sumInsuredAssets: bigint
  premiumAssets: bigint
  block: bigint
}

/** Anybody can give a treasury a cover, so only its timelock's purchases count. A treasury can neither cancel nor transfer one. */
export async function readBoughtLayers(
  { client, manifest }: Readable,
  { timelock, treasury }: { timelock: Address; treasury: Address },
  toBlock?: bigint,
): Promise<BoughtLayer[]> {
  const bought = await readEvents(client, {
    ...coverPoolsOf(manifest),
    eventName: 'CoverBought',
    args: { holder: treasury, payer: timelock },
    fromBlock: BigInt(manifest.deployedAtBlock),
    toBlock,
    strict: true,
  })
  return bought.map(({ args, blockNumber }) => ({
    coverId: tokenIdText(args.coverId),
    sumInsuredAssets: args.coverAssets,
    premiumAssets: args.premiumAssets,
    block: blockNumber,
  }))
}
