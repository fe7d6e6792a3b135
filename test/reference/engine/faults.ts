/** Faults of machines and of the chain. Those of one moment strike together. */
import { execFileSync, spawnSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Fault } from '@nexus/practice/sandbox/faulty-endpoint'
import { expect } from 'chai'
import { parseGwei } from 'viem'
import { FINALITY_BLOCKS } from '../../support/miner.ts'
import { allowAlarms } from './alarms.ts'
import { HOUR_MS, MINUTE_MS } from './calendar.ts'
import { breakFirstEndpoint } from './endpoint-faults.ts'
import { readStatus } from './network.ts'
import { backUp, cutPower, endOutage, LATE_WORK, listNodePids } from './outages.ts'
import { kill } from './processes.ts'
import { awaitRest, skip, TICK_MS } from './time.ts'
import { ENDPOINT_FAULTS, FAULTS, isOneOf, OUTAGES, pick, SHORT_FAULTS, type Trouble } from './troubles.ts'
import type { World } from './world.ts'

const LASTS_TICKS = 3
/** Real time, for retries and restarts. */
const RECOVERY_MS = 2_000
/** The services that work at each moment. */
const WORKERS = {
  sale: [/^payments$/],
  evidence: [/^operator-\d+$/, /-observatory$/],
  settlement: [/^keeper$/],
  payment: [/^payments$/, /^payments$/, /-member$/],
}
const UNREAD_CHAIN = ['chain-unreachable', 'endpoint-failing', 'not-ready', 'events-not-checked', 'unreadable']
const UNSENT = ['transaction-stuck', 'calls-not-sent', ...LATE_WORK]

/** Of the newest generation. */
async function pickWorker(world: World, { moment, target }: Trouble) {
  const { services } = await readStatus(world)
  const all = services.filter(({ name }) => pick(WORKERS[moment], target).test(name.replace('-g2', '')))
  const newest = all.filter(({ name }) => name.includes('-g2'))
  return pick(newest.length > 0 ? newest : all, target >> 2)
}

function breakEndpoints({ chain: { endpoints } }: World, fault: Fault) {
  const usual = endpoints[0].fault
  for (const one of endpoints) one.fault = fault
  return () => {
    for (const one of endpoints) one.fault = usual
  }
}

type End = (() => unknown) | undefined

interface ShortFault {
  /** Those that it makes true. */
  alarms: readonly string[]
  /** Beyond a few minutes. */
  hours?: number
  begin(world: World, trouble: Trouble): End | Promise<End>
}

const shortFaults: Record<(typeof SHORT_FAULTS)[number], ShortFault> = {
  kill: {
    alarms: ['service-down'],
    async begin(world, trouble) {
      kill([(await pickWorker(world, trouble)).pid ?? expect.fail('the service does not run')])
      return undefined
    },
  },
  /** No process of the node can write to a file, not even to its log. */
  'full-disk': {
    alarms: [
      'service-down',
      'not-ready',
      'disk-low',
      'replica-failing',
      'publishing-late',
      'run-waiting',
      'quorum-unreachable',
    ],
    begin(world) {
      function limit(bytes: string): void {
        if (!world.network.findPid('node')) return
        for (const pid of listNodePids(world)) spawnSync('prlimit', ['--pid', `${pid}`, `--fsize=${bytes}:`])
      }
      execFileSync('prlimit', ['--version'])
      limit('0')
      return async () => {
        limit('unlimited')
        await skip(world, 11 * MINUTE_MS) // a store is tried again within ten minutes, and the calendar may then skip days
      }
    },
  },
  'wrong-clock': {
    alarms: ['not-ready', ...UNSENT],
    async begin(world, trouble) {
      const service = `${(await pickWorker(world, trouble)).name.replace(/^(payments|keeper)-g2$/, 'generation-2/$1')}/`
      world.calendar.setWrongClock({ service, byMs: pick([3, -3, 30 * 24], trouble.target >> 4) * HOUR_MS })
      return () => world.calendar.setWrongClock(undefined)
    },
  },
  /** Drops the next transactions, after they have had their confirmations. */
  reorganisation: {
    alarms: [],
    async begin(world) {
      const { chain, network } = world
      const before = chain.transactions
      await awaitRest(world)
      for (let ticks = 0; ticks < LASTS_TICKS && chain.transactions === before; ticks++) await skip(world)
      await chain.mine(3)
      chain.isHalted = true
      await skip(world)
      await network.chain.request('anvil_reorg', FINALITY_BLOCKS - 1, [])
      chain.isHalted = false
      await chain.mine(1)
      return undefined
    },
  },
  'lost-answers': { alarms: [], begin: world => breakEndpoints(world, { kind: 'loses-answers' }) },
  'rate-limit': {
    alarms: UNREAD_CHAIN,
    begin: world => breakEndpoints(world, { kind: 'too-fast', mostPerSecond: 10 }),
  },
  'endpoint-down': { alarms: UNREAD_CHAIN, begin: world => breakEndpoints(world, { kind: 'down' }) },
  'lagging-replica': {
    alarms: [...UNREAD_CHAIN, 'finality-unknown'],
    begin: (world, { target }) =>
      breakEndpoints(
        world,
        target % 2 ? { kind: 'stands-still' } : { kind: 'events-late', blocks: FINALITY_BLOCKS - 2 },
      ),
  },
  'lost-transactions': {
    alarms: ['transaction-stuck'],
    begin({ chain: { endpoints } }) {
      for (const one of endpoints) one.forgetsNext = 2
      return () => {
        for (const one of endpoints) one.forgetsNext = 0
      }
    },
  },
  'no-blocks': {
    alarms: [...UNREAD_CHAIN, ...UNSENT],
    hours: 3,
    begin({ chain }) {
      chain.isHalted = true
      return () => Object.assign(chain, { isHalted: false })
    },
  },
  /** Above what any service pays. */
  'fee-spike': {
    alarms: ['gas-low', 'no-ether', 'premiums-unfunded', ...UNSENT],
    hours: 6,
    begin({ chain }) {
      chain.baseFeeWei = parseGwei('3000')
      return async () => {
        chain.baseFeeWei = parseGwei('1')
        await chain.mine(1)
        chain.baseFeeWei = 0n
      }
    },
  },
}

/**
 * Call it a minute before services get work, or just after. Each fault strikes once, at its first chance. When this resolves, hours or
 * days may have passed, and only a fault of one endpoint goes on.
 */
export async function strike(world: World, year: number, phase: number, moment: Trouble['moment']): Promise<void> {
  const { schedule, struck, calendar } = world
  const isDue = (one: Trouble) => year > one.year || (year === one.year && phase >= one.phase)
  const due = schedule.troubles.filter(
    one => isOneOf(FAULTS, one) && one.moment === moment && isDue(one) && !struck.has(one),
  )
  const [first] = due
  if (!first) return
  const listDue = <Kind>(kinds: readonly Kind[]) =>
    kinds.flatMap(kind => due.filter(one => one.kind === kind).map(trouble => ({ kind, trouble })))
  for (const one of due) struck.add(one)
  world.note(`trouble: ${due.map(one => one.kind).join(', ')}`)
  for (const { kind, trouble } of listDue(ENDPOINT_FAULTS)) await breakFirstEndpoint(world, kind, trouble)

  const losesDisk = due.some(one => one.kind === 'lost-disk')
  if (losesDisk) await backUp(world)
  // The disk must have work that the backup lacks.
  for (let ticks = (first.target % 3) + (losesDisk ? 1 : -1); ticks > 0; ticks--) await skip(world)
  await calendar.skipTo(calendar.nowMs() + TICK_MS)
  await sleep(first.target % 1_000)
  const [short, outages] = [listDue(SHORT_FAULTS), due.filter(one => isOneOf(OUTAGES, one))]
  const ends: End[] = []
  for (const { kind, trouble } of short) {
    allowAlarms(world, shortFaults[kind].alarms)
    ends.unshift(await shortFaults[kind].begin(world, trouble))
  }
  if (outages.length > 0) await cutPower(world)
  const hours = Math.max(0, ...short.map(({ kind }) => shortFaults[kind].hours ?? 0))
  for (let ticks = 0; short.length > 0 && ticks < LASTS_TICKS; ticks++) {
    await sleep(RECOVERY_MS)
    await awaitRest(world)
    await skip(world, TICK_MS + (ticks === 1 ? hours * HOUR_MS : 0))
  }
  for (const end of ends) await end?.()
  if (outages.length > 0) await endOutage(world, outages)
  await sleep(RECOVERY_MS)
  await awaitRest(world)
}
