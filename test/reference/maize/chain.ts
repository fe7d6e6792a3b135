/** Reads what has happened, from the node itself and not through the faulty endpoint. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { unpackHeader } from '@nexus/kit/report'
import { readEvents } from '../engine/events.ts'
import { locate } from './generations.ts'
import type { Season, World } from './world.ts'

const STATES = ['none', 'anchored', 'disputed', 'final', 'upheld', 'void'] as const

export function findContracts(world: World, generation?: number) {
  const { contracts, registry, fiatOrders, payoutRuns, operatorBonds } = world.network.read(
    locate(world, generation).manifest,
  )
  return {
    pools: { address: contracts.CoverPools, abi: coverPoolsAbi },
    registry: { address: registry, abi: evidenceRegistryAbi },
    orders: { address: fiatOrders, abi: fiatOrdersAbi },
    runs: { address: payoutRuns, abi: payoutRunsAbi },
    bonds: { address: operatorBonds, abi: evidenceBondsAbi },
  } as const
}

export const listCoverIds = ({ poolId, premiums }: Season) =>
  [...premiums].map((_, n) => BigInt(poolId) + 2n + BigInt(n))

export function readCovers(world: World, season: Season) {
  const { pools } = findContracts(world, season.generation)
  return Promise.all(
    listCoverIds(season).map(id =>
      world.network.chain.client.readContract({ ...pools, functionName: 'coverOf', args: [id] }),
    ),
  )
}

/** What the pools have sent to the groups' accounts. */
export async function readPayouts(world: World, seasons: readonly Season[]) {
  const read = async (season: Season) =>
    (await readEvents(world, findContracts(world, season.generation).pools, 'Collected')).filter(({ args }) =>
      listCoverIds(season).includes(args.id),
    )
  return (await Promise.all(seasons.map(read))).flat()
}

export async function listAnchors(world: World) {
  const events = await readEvents(world, findContracts(world).registry, 'AepAnchored')
  return events.map(({ args }) => ({ ...args, ...unpackHeader(args.header) }))
}

/** With their states. @param to the end of their windows, in unix seconds */
export async function readAnchors(world: World, to?: number) {
  const { registry } = findContracts(world)
  const anchors = (await listAnchors(world)).filter(one => one.to === (to ?? one.to))
  return Promise.all(
    anchors.map(async one => {
      const args = [one.aepId] as const
      const state = await world.network.chain.client.readContract({ ...registry, functionName: 'stateOf', args })
      return { ...one, state: STATES[state] }
    }),
  )
}

/** When the last evidence becomes final, unless somebody disputes it. */
export const findFinalityMs = async (world: World): Promise<number> =>
  1_000 * Math.max(0, ...(await listAnchors(world)).map(one => one.finalAt))

export const readSlashed = async (world: World, generation?: number) =>
  (await readEvents(world, findContracts(world, generation).bonds, 'BondSlashed')).map(({ args }) => args.operator)
