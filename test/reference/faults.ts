/** Faults of machines, the chain and the source. Their times only place a fault: no result depends on them. */
import { execFileSync, spawnSync } from 'node:child_process'
import { renameSync, rmSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Fault } from '@nexus/practice/sandbox/faulty-endpoint'
import { expect } from 'chai'
import { FINALITY_BLOCKS } from '../support/miner.ts'
import { eventually } from '../support/process.ts'
import { readStatus, run } from './people.ts'
import { FAULTS, pick, type Trouble } from './schedule.ts'
import { startNode } from './set-up.ts'
import { HOUR_MS } from './time.ts'
import type { World } from './world.ts'

const LASTS_MS = 5_000
/** The services that work at each moment. */
const WORKERS = {
  sale: [/^payments$/],
  evidence: [/^operator-\d+$/, /-observatory$/],
  settlement: [/^keeper$/],
  payment: [/^payments$/, /^payments$/, /-member$/],
}

async function pickWorker(world: World, { moment, target }: Trouble) {
  const { services } = await readStatus(world)
  return pick(
    services.filter(({ name }) => pick(WORKERS[moment], target).test(name)),
    target >> 2,
  )
}

async function listPids(world: World): Promise<string[]> {
  const { services } = await readStatus(world)
  return [world.network.findPid('node'), ...services.map(one => one.pid)].flatMap(pid => (pid ? `${pid}` : []))
}

/** A process may have ended already. */
const kill = (...pids: string[]) => spawnSync('sh', ['-c', `kill -9 ${pids.join(' ')}`])

async function cutPower(world: World): Promise<void> {
  kill(...(await listPids(world)))
  await world.network.stopProcess('node')
}

async function breakEndpoint({ network: { endpoint } }: World, fault: Fault): Promise<void> {
  const usual = endpoint.fault
  endpoint.fault = fault
  await sleep(LASTS_MS)
  endpoint.fault = usual
}

const faults: Record<(typeof FAULTS)[number], (world: World, trouble: Trouble) => Promise<unknown>> = {
  kill: async (world, trouble) =>
    kill(`${await eventually('a process', async () => (await pickWorker(world, trouble)).pid)}`),
  async 'power-cut'(world) {
    await cutPower(world)
    await startNode(world)
  },
  /** The insurer has kept elsewhere what no backup has: secrets, and the databases of payments. */
  async restore(world) {
    const { file } = world.network
    await cutPower(world)
    renameSync(file('node'), file('lost'))
    const { missing }: { missing: { file: string }[] } = JSON.parse(await run(world, 'node restore backup --json'))
    for (const one of missing)
      execFileSync('sh', [
        '-c',
        'cp -a "$0"* "$(dirname "$1")"',
        one.file.replace(file('node'), file('lost')),
        one.file,
      ])
    await startNode(world)
  },
  /** No process of the node can write to a file, not even to its log. */
  async 'full-disk'(world) {
    const limit = (pids: string[], bytes: string) => {
      for (const pid of pids) spawnSync('prlimit', ['--pid', pid, `--fsize=${bytes}:`])
    }
    execFileSync('prlimit', ['--version'])
    const pids = await listPids(world)
    limit(pids, '0')
    await sleep(LASTS_MS)
    limit(pids, 'unlimited')
    expect(await listPids(world), 'the processes after the disk was full').to.include(pids[0])
  },
  async 'wrong-clock'(world, trouble) {
    const { name } = await pickWorker(world, trouble)
    world.calendar.setWrongClock({ service: `${name}/`, byMs: pick([3, -3, 30 * 24], trouble.target >> 4) * HOUR_MS })
    await sleep(LASTS_MS)
    world.calendar.setWrongClock(undefined)
  },
  /** Drops the next transactions, after they have had their confirmations. */
  reorganisation: ({ miner, network }) =>
    miner.hold(async () => {
      for (let ms = 0; ms < 3 * LASTS_MS && (await miner.countPending()) === 0; ms += 200) await sleep(200)
      await miner.mine(FINALITY_BLOCKS - 3)
      await sleep(LASTS_MS / 2)
      await network.chain.request('anvil_reorg', FINALITY_BLOCKS - 3, [])
    }),
  'lost-answers': world => breakEndpoint(world, { kind: 'loses-answers' }),
  'rate-limit': world => breakEndpoint(world, { kind: 'too-fast', mostPerSecond: 10 }),
  'endpoint-down': world => breakEndpoint(world, { kind: 'down' }),
  'lagging-replica': (world, { target }) =>
    breakEndpoint(world, target % 2 ? { kind: 'stands-still' } : { kind: 'events-late', blocks: FINALITY_BLOCKS - 2 }),
  async 'lost-transactions'({ network }) {
    network.endpoint.forgetsNext = 2
    await sleep(LASTS_MS)
    network.endpoint.forgetsNext = 0
  },
  'no-blocks': ({ miner, calendar }) =>
    miner.hold(async () => {
      await sleep(LASTS_MS / 2)
      await calendar.skip(3 * HOUR_MS, () => sleep(LASTS_MS / 2))
    }),
  async 'source-down'({ source }) {
    source.isDown = true
    await sleep(LASTS_MS)
    source.isDown = false
  },
}

/** Call it when services have just got work. Each fault strikes once, at its first chance, and is over when this resolves. */
export async function strike(world: World, year: number, phase: number, moment: Trouble['moment']): Promise<void> {
  for (const trouble of world.schedule.troubles) {
    const kind = FAULTS.find(one => one === trouble.kind)
    const isDue = year > trouble.year || (year === trouble.year && phase >= trouble.phase)
    if (!kind || !isDue || trouble.moment !== moment || world.struck.has(trouble)) continue
    world.struck.add(trouble)
    await sleep(trouble.target % 2_500)
    await faults[kind](world, trouble)
  }
}

/** After each change of the node, if it will be needed. */
export async function backUp(world: World): Promise<void> {
  if (!world.schedule.troubles.some(one => one.kind === 'restore' && !world.struck.has(one))) return
  rmSync(world.network.file('backup'), { recursive: true, force: true })
  await run(world, 'node backup --out backup')
}
