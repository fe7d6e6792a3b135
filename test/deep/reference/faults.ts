/** Faults of machines, the chain and the source. Their times only place a fault: no result depends on them. */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Fault } from '@nexus/practice/sandbox/faulty-endpoint'
import { eventually } from '../../support/process.ts'
import { FAULTS, type Trouble } from './schedule.ts'
import type { World } from './world.ts'

const LASTS_MS = 6_000

/** The node starts the service again. */
const kill =
  (config: string) =>
  async ({ network }: World) => {
    const pid = network.findPid('node')
    const service = await eventually(`the process of ${config}`, async () =>
      readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')
        .trim()
        .split(' ')
        .find(child => readFileSync(`/proc/${child}/cmdline`, 'utf8').includes(config)),
    )
    process.kill(Number(service), 'SIGKILL')
  }

const breakEndpoint =
  (fault: Fault) =>
  async ({ network: { endpoint } }: World) => {
    const usual = endpoint.fault
    endpoint.fault = fault
    await sleep(LASTS_MS)
    endpoint.fault = usual
  }

const faults: Record<(typeof FAULTS)[number], (world: World) => Promise<void>> = {
  'kill-relayer': kill('operator-2/relayer.json'),
  'kill-observatory': kill('operator-2-observatory/'),
  'kill-keeper': kill('keeper.json'),
  'kill-bridge': kill('bridge.json'),
  'rate-limit': breakEndpoint({ kind: 'too-fast', mostPerSecond: 10 }),
  'endpoint-down': breakEndpoint({ kind: 'down' }),
  'lagging-replica': breakEndpoint({ kind: 'stands-still' }),
  async 'lost-transactions'({ network }) {
    network.endpoint.forgetsNext = 2
    await sleep(LASTS_MS)
    network.endpoint.forgetsNext = 0
  },
  async 'no-blocks'({ network }) {
    await network.chain.request('evm_setIntervalMining', 0)
    await sleep(LASTS_MS)
    await network.passHours(3)
    await network.chain.request('evm_setIntervalMining', 1)
  },
  async 'source-down'(world) {
    world.isSourceDown = true
    await sleep(LASTS_MS)
    world.isSourceDown = false
  },
}

/** Call it when services have just got work. Each fault strikes once, and is over when this resolves. */
export async function strike(world: World, year: number, moment: Trouble['moment']): Promise<void> {
  for (const trouble of world.schedule.troubles) {
    const kind = FAULTS.find(one => one === trouble.kind)
    if (!kind || trouble.year !== year || trouble.moment !== moment || world.struck.has(trouble)) continue
    world.struck.add(trouble)
    await sleep(trouble.target % 3_000)
    await faults[kind](world)
  }
}

export const findTrouble = ({ schedule }: World, kind: Trouble['kind'], year: number): Trouble | undefined =>
  schedule.troubles.find(one => one.kind === kind && one.year === year)
