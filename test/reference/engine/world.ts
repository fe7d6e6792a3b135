/** What is outside a network: the chain, the calendar, the post, a bucket and the phone companies. */
import { appendFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { serveSmsGateway } from '@nexus/practice/sandbox/sms-gateway'
import { openWorkplace } from '../../more/support/installed-network.ts'
import { openCommandProcess } from '../../support/nexus.ts'
import { reserveNodePorts } from '../../support/node-ports.ts'
import { openBucket } from './bucket.ts'
import { DAY_MS, openCalendar } from './calendar.ts'
import { openChain } from './chain.ts'
import { type Letter, openPost, topicOf } from './post.ts'
import { PROVIDER_LOG } from './provider.ts'
import { ENDPOINT_FAULTS, has, type Schedule, type Trouble } from './troubles.ts'

export const GENESIS_DAY = '2026-09-25'
const FIRST_DAY = '2027-01-05'
/** The deployment compares their pace with the `blockTime` of the network file. */
const DAILY_BLOCKS = 100
/** With all that replace others. */
export const MAX_OPERATORS = 12
/** The endpoint is no archive node. At the full size, anvil needs 18 GB for the states of so many blocks. */
const STATE_BLOCKS = 256
/** With more people, each command has its own process, and memory is measured as users would find it. */
const MAX_PEOPLE_OF_SMALL_RUN = 1_000

/** The calendar stops at it. */
export interface Appointment {
  atMs: number
  /** Two with the same key are one. */
  key?: string
  act?(): Promise<unknown>
}

/** What a person does about a letter, once she gets to it. */
export type Habit = (letter: Letter) => Promise<unknown>

export async function openWorld<S extends Schedule>(schedule: S, env: NodeJS.ProcessEnv = {}) {
  const network = await openWorkplace(`${GENESIS_DAY}T00:00:00Z`, { stateBlocks: STATE_BLOCKS })
  const token = await network.deployUsdc()
  const chain = await openChain(network)
  await network.chain.request('anvil_mine', DAILY_BLOCKS, DAY_MS / 1_000)
  await chain.mineAt(Date.parse(FIRST_DAY))
  const endpoints = chain.endpoints.slice(0, has(schedule, ...ENDPOINT_FAULTS) ? 2 : 1)
  Object.assign(network.env, env, { NEXUS_LOCAL_RATE_LIMIT: 'off', NEXUS_RPC: endpoints.map(one => one.url).join() })
  if (schedule.people <= MAX_PEOPLE_OF_SMALL_RUN) network.env['MACHINE_IS_SMALL'] = '1'
  const calendar = openCalendar(network, chain, FIRST_DAY)
  const note = (line: string) =>
    appendFileSync(network.file('story.log'), `${new Date(calendar.nowMs()).toISOString().slice(0, 16)} ${line}\n`)
  const post = await openPost(calendar.nowMs, letter =>
    note(
      `to ${letter.to}: ${topicOf(letter)}${letter.state === 'ended' ? ' is over' : ''}: ${letter.message.split('\n')[0]}`,
    ),
  )
  const wallet = { clock: calendar.nowMs, balance: '0', fees: true, walletFile: network.file(PROVIDER_LOG) }
  const pawapay = await servePawaPay('secret', 0, undefined, wallet)
  const gateway = await serveSmsGateway(network.file('phones'), 0)
  const bucket = await openBucket(network.file(''))
  const entry = pathToFileURL(`${network.installed.modules}/nexus/dist/services/cli/src/run.js`)
  const openComputer = (clock: string) =>
    openCommandProcess(entry, { ...network.installed.env, ...network.env, MACHINE_CLOCK: clock })
  const computers = { real: openComputer('real'), running: openComputer('running') }
  const servers: { close(): unknown }[] = [pawapay, gateway, bucket, post, chain, computers.real, computers.running]

  return {
    schedule,
    network,
    token,
    chain,
    calendar,
    post,
    pawapay,
    gateway: gateway.url,
    bucket,
    computers,
    /** Closed with the world. */
    servers,
    /** Of the node's status page. */
    port: await reserveNodePorts(MAX_OPERATORS),
    /** The names of the commands that run in the background. */
    machines: new Set<string>(),
    /** Adds a line to story.log. */
    note,
    /** By the kind of a duty, or the code of an alarm. */
    habits: new Map<string, Habit>(),
    /** In place of a person's usual delay, in hours; undefined keeps that. With infinity, she never answers. */
    delays: new Map<string, (letter: Letter) => number | undefined>(),
    agenda: [] as Appointment[],
    /** Run before the calendar moves to a time, such as a gauge that measures until then. */
    beforeSkip: [] as ((toMs: number) => unknown)[],
    /** Run after each step. One that returns true has finished. */
    afterStep: new Set<() => Promise<boolean>>(),
    pace: { ticks: 0, quietTicks: 0, progress: 0, sortedLetters: 0 },
    /** The decisions that honest seats veto: at once, or only after they have voted for them. */
    opposed: new Map<string, 'at once' | 'on reflection'>(),
    struck: new Set<Trouble>(),
    trueAlarms: [] as { codes: readonly string[]; fromMs: number; toMs: number }[],
    /** Those that fail no run: the list of powers states them, or somebody ignored a duty. */
    losses: [] as string[],
    /** The commands that people had to type. */
    typed: [] as string[],
    /** For each round that paid: real seconds from the last reading to the last phone. */
    payoutSeconds: [] as number[],
    async close(): Promise<void> {
      await Promise.all([...this.machines].map(network.stopProcess))
      await Promise.all(servers.map(one => one.close()))
      await network.stop()
    },
  }
}
export type World<S extends Schedule = Schedule> = Awaited<ReturnType<typeof openWorld<S>>>

/** The trouble of this kind in the present year, which then counts as struck. */
export function meet({ schedule, calendar, struck, note }: World, kind: string, phase?: number): Trouble | undefined {
  const found = schedule.troubles.find(
    one => one.kind === kind && calendar.today().startsWith(`${one.year}`) && one.phase === (phase ?? one.phase),
  )
  if (found && !struck.has(found)) note(`trouble: ${kind}`)
  if (found) struck.add(found)
  return found
}
