/**
 * `node scripts/bench/rest.ts [MINUTES] [BLOCK_SECONDS] [WARM_UP_MINUTES]` counts the RPC requests of one organisation's node at rest. The installed package
 * sells the reference programme's first season. Then the node runs in real time.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { STRANGER } from '../../test/reference/engine/chain.ts'
import { measureRun } from '../../test/reference/engine/figures.ts'
import { applyNetwork, startNode } from '../../test/reference/engine/network.ts'
import type { World } from '../../test/reference/engine/world.ts'
import { maize } from '../../test/reference/maize/programme.ts'
import { FREE_PLANS, shareOfPlan } from '../../test/support/free-plans.ts'

// A bridge takes half an hour to slow down.
const [minutes = 10, blockSeconds = 12, warmUpMinutes = 30] = process.argv.slice(2).map(Number)
if (!(minutes > 0 && blockSeconds > 0 && warmUpMinutes >= 0))
  throw new Error('expected minutes, the seconds of a block and minutes to warm up, such as: 10 12 30')
const aDay = (count: number) => Math.round((count * 1_440) / minutes)

async function mineFor({ network, chain }: World, minutes: number): Promise<void> {
  const endMs = performance.now() + minutes * 60_000
  for (let atMs = performance.now(); atMs < endMs;) {
    atMs += blockSeconds * 1_000
    await sleep(Math.max(0, Math.min(atMs, endMs) - performance.now()))
    await network.chain.request('eth_sendUnsignedTransaction', STRANGER)
    await network.chain.request(
      'evm_setNextBlockTimestamp',
      Number((await network.chain.client.getBlock()).timestamp) + blockSeconds,
    )
    await chain.mine(1)
  }
}

async function countByProcess(world: World): Promise<Map<string, number>> {
  const { processes } = await measureRun(world, await world.network.chain.client.getBlockNumber())
  return new Map(processes.map(({ name, requests }) => [name, requests]))
}

const world = await maize.open(maize.createSchedule(1, [3, 20], { kinds: [] }), {})
try {
  const { network } = world
  for (const [name, step] of maize.steps) {
    await step(world)
    if (name.endsWith(': sell')) break
  }
  await network.stopProcess('node')
  network.write('network.json', { ...network.read('network.json'), contacts: undefined })
  await applyNetwork(world, { payments: { desk: true } })
  network.env['MACHINE_CLOCK'] = 'running'
  await startNode(world)
  await mineFor(world, warmUpMinutes)

  const before = await countByProcess(world)
  world.chain.endpoints[0].asked.clear()
  await mineFor(world, minutes)
  const methods = new Map([...world.chain.endpoints[0].asked].map(([method, count]) => [method, aDay(count)]))
  for (const [name, count] of await countByProcess(world))
    if (count > (before.get(name) ?? 0)) console.log(`${name}: ${aDay(count - (before.get(name) ?? 0))}`)
  for (const [method, count] of methods) console.log(`${method}: ${count}`)
  console.log(`${methods.values().reduce((sum, count) => sum + count, 0)} requests a day`)
  for (const [name, plan] of Object.entries(FREE_PLANS))
    console.log(`${Math.round(100 * shareOfPlan(plan, methods))} % of the free plan of ${name}`)
} finally {
  await world.close()
}
