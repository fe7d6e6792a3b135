/** The pools that a rail endorses, and the rounds that it opened. */

import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { listRailFactories, listRoundFactories } from '@nexus/chain/generations'
import { tokenIdText } from '@nexus/cover/onchain/pools/read'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import type { GovernedNetwork, RailAddresses } from '../contracts.ts'

export interface Endorsement {
  poolId: Hex
  /** False while one of the pool's models is not in force for the rail. */
  inForce: boolean
}

/** The endorsements that were not withdrawn, oldest first. */
export async function readEndorsements(
  { client, manifest }: GovernedNetwork,
  { timelock }: Pick<RailAddresses, 'timelock'>,
): Promise<Endorsement[]> {
  const pools = manifest.contracts?.['CoverPools']
  if (!pools || !manifest.rails) return []
  const book = { address: manifest.rails.book, abi: railBookAbi } as const
  const filter = {
    ...book,
    args: { timelock, pools },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const
  const [endorsed, withdrawn] = await Promise.all([
    readEvents(client, { ...filter, eventName: 'PoolEndorsed' }),
    readEvents(client, { ...filter, eventName: 'EndorsementWithdrawn' }),
  ])
  const standing = new Set<bigint>()
  const events = [...endorsed, ...withdrawn].sort(
    (a, b) => Number(a.blockNumber - b.blockNumber) || a.logIndex - b.logIndex,
  )
  for (const { eventName, args } of events) {
    if (eventName === 'PoolEndorsed') standing.add(args.poolId)
    else standing.delete(args.poolId)
  }
  return Promise.all(
    [...standing].map(async id => ({
      poolId: tokenIdText(id),
      inForce: await client.readContract({ ...book, functionName: 'isEndorsed', args: [timelock, pools, id] }),
    })),
  )
}

/** The rails that endorse a pool now. Anybody can write into the book, so only rails of the factory count. */
export async function readEndorsers(
  { client, manifest }: GovernedNetwork,
  poolId: Hex,
): Promise<{ id: bigint; name: string }[]> {
  const pools = manifest.contracts?.['CoverPools']
  if (!pools || !manifest.rails) return []
  const book = { address: manifest.rails.book, abi: railBookAbi } as const
  const rails = await readEvents(client, {
    address: listRailFactories(manifest.rails),
    abi: railFactoryAbi,
    eventName: 'RailOpened',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  if (rails.length === 0) return []
  const endorsed = await readEvents(client, {
    ...book,
    eventName: 'PoolEndorsed',
    args: { pools, poolId: BigInt(poolId) },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const timelocks = new Set(endorsed.map(({ args }) => args.timelock))
  const found = []
  for (const { args: rail } of rails) {
    if (!timelocks.has(rail.timelock)) continue
    const args = [rail.timelock, pools, BigInt(poolId)] as const
    if (await client.readContract({ ...book, functionName: 'isEndorsed', args }))
      found.push({ id: rail.railId, name: rail.name })
  }
  return found
}

/** Oldest first. */
export async function readRailRounds(
  { client, manifest }: GovernedNetwork,
  { treasury }: Pick<RailAddresses, 'treasury'>,
): Promise<Address[]> {
  if (!manifest.funding) return []
  const opened = await readEvents(client, {
    address: manifest.earlier ? listRoundFactories(manifest) : manifest.funding.factory,
    abi: roundFactoryAbi,
    eventName: 'RailRoundOpened',
    args: { treasury },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  return opened.map(({ args }) => args.round)
}
