/** Reads what has happened, from the node itself and not through the faulty endpoint. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { unpackHeader } from '@nexus/kit/report'
import { until } from '@nexus/practice/local/poll'
import type { Abi, Address, ContractEventName, Log, parseEventLogs } from 'viem'
import { WITHIN_MS } from '../support/process.ts'
import { HOUR_MS, MINUTE_MS } from './time.ts'
import type { Season, World } from './world.ts'

export const CHALLENGE_HOURS = 24
const STALLED_MS = 7_000
const STATES = ['none', 'anchored', 'disputed', 'final', 'upheld', 'void'] as const

/**
 * Waits until an assertion holds, and fails with its last message. Some recoveries take minutes or hours by design,
 * so the calendar skips ahead while nothing happens.
 */
export async function waitUntil<T>(world: World, what: string, assert: () => Promise<T>): Promise<T> {
  let [skippedMs, skippedAt] = [0, performance.now()]
  const maxSkippedMs = world.struck.size > 0 ? 6 * HOUR_MS : 20 * MINUTE_MS
  const ask = async () => {
    if (Math.min(world.miner.quietMs(), performance.now() - skippedAt) > STALLED_MS && skippedMs < maxSkippedMs) {
      const ms = Math.min(6 * MINUTE_MS + 2 * skippedMs, HOUR_MS)
      await world.calendar.skip(ms)
      ;[skippedMs, skippedAt] = [skippedMs + ms, performance.now()]
    }
    return { value: await assert() }
  }
  const scale = Math.max(1, world.schedule.members.length / 1_000)
  const withinMs = scale * Number(process.env['NEXUS_WAIT_MS'] ?? WITHIN_MS)
  return (await until(ask, { what, withinMs, everyMs: Math.min(5_000, 500 * scale) })).value
}

const finalEvents = new WeakMap<World, Map<string, { next: bigint; events: Log[] }>>()

/** The events of final blocks. Each block is read once. */
export async function readEvents<const A extends Abi, N extends ContractEventName<A>>(
  world: World,
  contract: { address: Address; abi: A },
  eventName: N,
) {
  const { client } = world.network.chain
  const all = finalEvents.get(world) ?? new Map()
  finalEvents.set(world, all)
  const key = `${contract.address} ${eventName}`
  let { next, events } = all.get(key) ?? { next: 0n, events: [] }
  const { number: toBlock } = await client.getBlock({ blockTag: 'finalized' })
  const abi: Abi = contract.abi
  for (; next <= toBlock; next = next + 100n > toBlock ? toBlock + 1n : next + 100n) {
    const range = { fromBlock: next, toBlock: next + 99n > toBlock ? toBlock : next + 99n }
    events = events.concat(await client.getContractEvents({ ...contract, abi, eventName: `${eventName}`, ...range }))
  }
  all.set(key, { next, events })
  return events as ReturnType<typeof parseEventLogs<A, true, N>>
}

export function findContracts({ network }: World) {
  const { contracts, registry, fiatOrders, payoutRuns, operatorBonds } = network.read('manifest.json')
  return {
    pools: { address: contracts.CoverPools, abi: coverPoolsAbi },
    registry: { address: registry, abi: evidenceRegistryAbi },
    orders: { address: fiatOrders, abi: fiatOrdersAbi },
    runs: { address: payoutRuns, abi: payoutRunsAbi },
    bonds: { address: operatorBonds, abi: evidenceBondsAbi },
  } as const
}

export const findSeller = ({ network }: World): Address => network.addressIn('node/payments')

export const listCoverIds = ({ poolId, premiums }: Season) =>
  [...premiums].map((_, n) => BigInt(poolId) + 2n + BigInt(n))

export function readCovers(world: World, season: Season) {
  const { pools } = findContracts(world)
  return Promise.all(
    listCoverIds(season).map(id =>
      world.network.chain.client.readContract({ ...pools, functionName: 'coverOf', args: [id] }),
    ),
  )
}

/** What the pools have sent to the groups' accounts. */
export async function readPayouts(world: World, seasons: readonly Season[]) {
  const ids = new Set(seasons.flatMap(listCoverIds))
  return (await readEvents(world, findContracts(world).pools, 'Collected')).filter(({ args }) => ids.has(args.id))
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

/** Moves the calendar only as far as evidence needs, so that nothing is late. */
export async function passChallengeWindow(world: World): Promise<void> {
  const finalAtMs = 1_000 * Math.max(0, ...(await listAnchors(world)).map(one => one.finalAt))
  if (finalAtMs > world.calendar.nowMs()) await world.calendar.skipTo(finalAtMs + 2_000)
}

export const readSlashed = async (world: World) =>
  (await readEvents(world, findContracts(world).bonds, 'BondSlashed')).map(({ args }) => args.operator)
