/** Clerks apply their files, and members vote when a letter asks them to. */
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { expect } from 'chai'
import { readEvents } from '../engine/events.ts'
import { doDuty, hear, run, type } from '../engine/people.ts'
import { NEVER, SEATS } from '../engine/seats.ts'
import { stopAt, TICK_MS, waitUntil } from '../engine/time.ts'
import { pick } from '../engine/troubles.ts'
import type { City, Rail, RailPlan } from './world.ts'

export const FILES = { city: 'rail.json', region: 'region/rail.json' }
const STATES = ['pending', 'active', 'cancelled', 'defeated', 'succeeded', 'queued', 'expired', 'executed'] as const
const OPEN_STATES = ['pending', 'active', 'succeeded', 'queued']
export const [CHAIR] = SEATS
/** Members and seats meet so long after a letter. */
const MEETING_HOURS = 3

export const findPlan = ({ plans }: City, rail: Rail = 'city'): RailPlan =>
  plans.get(rail) ?? expect.fail(`the ${rail} has no rail`)

export async function applyRail(world: City, rail: Rail = 'city'): Promise<RailPlan> {
  const { left } = await type(world, `rail apply ${FILES[rail]} --yes`, world.clerks[rail])
  world.plans.set(rail, left)
  for (const warning of left.warnings) world.note(`  warning: ${warning}`)
  return left
}

/** As `stopAt`, for a time in unix seconds that is read again and again. */
export function stopOnceAt(world: City, seconds: number | bigint): void {
  const ms = 1_000 * Number(seconds)
  if (!world.agenda.some(({ atMs }) => atMs >= ms && atMs <= ms + 5 * TICK_MS)) stopAt(world, ms)
}

export function addCouncilHabits(world: City): void {
  const { habits, delays, council } = world
  for (const who of ['clerk', 'mayor', 'deputy', 'successor', 'governor'])
    delays.set(who, () => (council.absent.has(who) ? NEVER : MEETING_HOURS))
  for (const seat of SEATS.filter(one => !delays.has(one)))
    delays.set(seat, ({ duty }) => {
      return duty?.kind === 'nvm.vote' ? MEETING_HOURS : 0
    })
  habits.set('rail.vote', letter => {
    expect(letter.duty?.task, 'the subject of a vote').not.to.include('unknown contract')
    const isOpposed = council.opposed.has(`${letter.duty?.action.input['proposal']}`)
    return doDuty(world, letter, { support: isOpposed === (letter.to === council.hostile) ? 'for' : 'against' })
  })
  habits.set('nvm.consent', async letter => letter.to === CHAIR && doDuty(world, letter, { reason: 'The city asks' }))
}

/** Of both rails, oldest first, with the newest block's. */
async function listProposals(world: City) {
  const { client } = world.network.chain
  const factory = { address: world.network.read('manifest.json').rails.factory, abi: railFactoryAbi }
  const address = (await readEvents(world, factory, 'RailOpened')).map(({ args }) => args.governor)
  const created = await client.getContractEvents({
    address,
    abi: railGovernorAbi,
    eventName: 'ProposalCreated',
    fromBlock: 0n,
    strict: true,
  })
  return created.map(({ address, args }) => ({ address, abi: railGovernorAbi, args: [args.proposalId] }) as const)
}

/** @returns how each proposal that is open now has ended */
export async function awaitVotes(world: City): Promise<string[]> {
  const { client } = world.network.chain
  const { absent, opposed } = world.council
  const all = await listProposals(world)
  async function follow(proposal: (typeof all)[number]): Promise<string> {
    const state = pick(STATES, await client.readContract({ ...proposal, functionName: 'state' }))
    const stop = async (functionName: 'proposalSnapshot' | 'proposalDeadline' | 'proposalEta') =>
      stopOnceAt(world, await client.readContract({ ...proposal, functionName }))
    if (state === 'pending') await stop('proposalSnapshot')
    if (state === 'active' && (absent.has('mayor') || opposed.has(`${proposal.args}`))) await stop('proposalDeadline')
    if (state === 'queued') await stop('proposalEta')
    return state
  }
  const before = await Promise.all(all.map(follow))
  const open = all.filter((_, n) => OPEN_STATES.includes(pick(before, n)))
  return waitUntil(
    world,
    'the votes of the rails to end',
    async () => {
      const states = await Promise.all(open.map(follow))
      expect(states.filter(one => OPEN_STATES.includes(one)).join()).to.equal('')
      return states
    },
    20,
  )
}

export async function passVotes(world: City): Promise<void> {
  expect([...new Set(await awaitVotes(world))].join(), 'the end of the proposals').to.equal('executed')
}

/** The clerk hears that her proposals have failed. @returns the commands that apply then prints */
export async function hearOfFailure(world: City): Promise<string[]> {
  await hear(world, world.clerks.city, 'rail.failed')
  const { warnings } = await applyRail(world)
  const commands = warnings.flatMap(warning => /ask again: nexus (.+)/.exec(warning)?.[1] ?? [])
  return commands.length > 0 ? commands : expect.fail(`apply names no way on: ${warnings}`)
}

export async function proposeAndPass(world: City, ...commands: string[]): Promise<void> {
  for (const command of commands) await run(world, `${command} --yes`, world.clerks.city)
  await passVotes(world)
}
