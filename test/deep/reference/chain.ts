/** Reads what has happened, from the node itself and not through the faulty endpoint. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { unpackHeader } from '@nexus/kit/report'
import { until } from '@nexus/practice/local/poll'
import { expect } from 'chai'
import { WITHIN_MS } from '../../support/process.ts'
import type { Season, World } from './world.ts'

const ALL = { fromBlock: 0n, strict: true } as const
/** Anvil calls a block final at this depth. */
const FINALITY_BLOCKS = 64

/** Waits until an assertion holds, and fails with its last message. Blocks become final meanwhile. */
export async function waitUntil({ network }: World, what: string, assert: () => Promise<unknown>): Promise<void> {
  const ask = async () => {
    await network.chain.request('anvil_mine', FINALITY_BLOCKS / 4, 0)
    await assert()
    return true
  }
  await until(ask, { what, withinMs: Number(process.env['NEXUS_WAIT_MS'] ?? WITHIN_MS), everyMs: 1_500 })
}

const listCoverIds = ({ poolId, premiums }: Season) => [...premiums].map((_, n) => BigInt(poolId) + 2n + BigInt(n))
const findPools = ({ network }: World) =>
  ({ address: network.read('manifest.json').contracts.CoverPools, abi: coverPoolsAbi }) as const

export const readCovers = (world: World, season: Season) =>
  Promise.all(
    listCoverIds(season).map(id =>
      world.network.chain.client.readContract({ ...findPools(world), functionName: 'coverOf', args: [id] }),
    ),
  )

/** What the pools have sent to farmers' accounts. */
export const readPayouts = (world: World, seasons: readonly Season[]) =>
  world.network.chain.client.getContractEvents({
    ...findPools(world),
    ...ALL,
    eventName: 'Collected',
    args: { id: seasons.flatMap(listCoverIds) },
  })

export async function readAnchors({ network }: World) {
  const registry = { address: network.read('manifest.json').registry, abi: evidenceRegistryAbi } as const
  const events = await network.chain.client.getContractEvents({ ...registry, ...ALL, eventName: 'AepAnchored' })
  return events.map(({ args }) => ({ ...args, ...unpackHeader(args.header) }))
}

/** Moves the clock only as far as evidence needs, so that nothing is late. */
export async function passChallengeWindow(world: World): Promise<void> {
  const { chain } = world.network
  const finalAt = Math.max(0, ...(await readAnchors(world)).map(one => one.finalAt))
  if (finalAt > (await chain.client.getBlock()).timestamp) await chain.moveTo(finalAt + 1)
}

export async function expectOrdersPaid({ network }: World): Promise<void> {
  const PAID = 3
  const { client } = network.chain
  const orders = { address: network.read('manifest.json').fiatOrders, abi: fiatOrdersAbi } as const
  const opened = await client.getContractEvents({ ...orders, ...ALL, eventName: 'OrderOpened' })
  for (const { args } of opened.toReversed()) {
    const [state] = await client.readContract({ ...orders, functionName: 'progressOf', args: [args.orderId] })
    expect(state, `order ${args.orderId}`).to.equal(PAID)
  }
}
