import { expect } from 'chai'
import { reserveNodePorts } from '../../support/node-ports.ts'
import { allowAlarms } from '../engine/alarms.ts'
import { DAY_MS, HOUR_MS } from '../engine/calendar.ts'
import { applyNetwork, CHALLENGE_HOURS, describeOperator } from '../engine/network.ts'
import { attempt, run } from '../engine/people.ts'
import { appointSeats, awaitDecision, decide, propose } from '../engine/seats.ts'
import { passTime, skip, stopAt } from '../engine/time.ts'
import { has } from '../engine/troubles.ts'
import { MAX_OPERATORS, meet } from '../engine/world.ts'
import { appointArbiters } from './arbiters.ts'
import { locate } from './generations.ts'
import type { Season, World } from './world.ts'

/** The seats have 14 days to vote, and a challenge window follows. */
const COMMITTEE_STARTS_MS = 14 * DAY_MS + (CHALLENGE_HOURS + 1) * HOUR_MS
const PAUSE_MS = 72 * HOUR_MS

export async function handOver(world: World): Promise<void> {
  if (has(world.schedule, 'unruled-lie')) await appointArbiters(world)
  await appointSeats(world)
  await applyNetwork(world)
}

export async function changeCommittee(world: World, operators: readonly object[]): Promise<void> {
  const { ports, calendar } = world
  const endAlarms = allowAlarms(world, ['not-in-committee'], 20)
  await applyNetwork(world, ports.length === 1 ? { operators } : { generations: { [ports.length]: { operators } } })
  const startsAtMs = calendar.nowMs() + COMMITTEE_STARTS_MS
  await decide(world, `${locate(world).folder}decisions/committee.json`)
  await passTime(world, startsAtMs)
  await applyNetwork(world)
  await skip(world)
  endAlarms()
}

/** Between the seasons. After a veto, the programme stays on its contracts. */
export async function upgrade(world: World): Promise<void> {
  const { network } = world
  const port = await reserveNodePorts(MAX_OPERATORS)
  const operators = [1, 2, 3, 4].map(n => describeOperator(world, port, n, '-g2'))
  await applyNetwork(world, { generations: { 2: { port, operators } } })
  const id = await propose(world, 'nvm open --calls decisions/upgrade.json --manifest generation-2/manifest.json')
  if (meet(world, 'veto')) world.opposed.set(id, 'on reflection')
  await awaitDecision(world, id)
  if (world.opposed.has(id))
    return network.write('network.json', { ...network.read('network.json'), generations: undefined })
  await applyNetwork(world)
  world.ports.push(port)
  const endAlarms = allowAlarms(world, ['not-in-committee'], 20)
  await decide(world, 'generation-2/decisions/committee.json')
  expect(world.post.letters.findLast(({ duty }) => duty?.kind === 'nvm.vote')?.message).to.include('who measures')
  endAlarms()
}

/** In the middle of a sale. Those who have paid get their covers when the pause is over. */
export async function pullBrake(world: World, season: Season): Promise<void> {
  const { network, calendar } = world
  await skip(world)
  allowAlarms(world, ['premiums-late'], 5)
  if (network.read('manifest.json').governance) await awaitDecision(world, await propose(world, 'nvm brake'))
  else await run(world, 'nvm brake --reason "A fault is suspected" --yes', 'admin')
  const { stderr } = await attempt(
    world,
    `pool buy --allow-unmeasured ${season.poolId} --offer 0 --amount "10 USDC" --yes`,
    'admin',
  )
  expect(stderr).to.include('paused')
  const endsMs = calendar.nowMs() + PAUSE_MS
  stopAt(world, endsMs - DAY_MS)
  await passTime(world, endsMs)
}
