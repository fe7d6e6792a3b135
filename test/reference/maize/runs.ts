/** Each farmer's cover and payments, as a stranger finds them: from the chain's events and the public lists. */
import { expect } from 'chai'
import { encodeAbiParameters, keccak256, parseAbiParameters } from 'viem'
import { readEvents } from '../engine/events.ts'
import { waitUntil } from '../engine/time.ts'
import { sum } from '../engine/troubles.ts'
import { findContracts, listCoverIds, readPayouts } from './chain.ts'
import { computeShare, sumInsured, toCents, UNITS_PER_CENT } from './checker.ts'
import { listGenerations } from './generations.ts'
import { isStranded, listLiving } from './schedule.ts'
import type { Season, World } from './world.ts'

const GROUP = parseAbiParameters('string, address, uint256')

/** By the ID under which lines and sources name them. `insured` has each member's sum, with her top-ups. */
export async function readGroups(world: World) {
  const payouts = await readPayouts(world, world.seasons)
  const groups = new Map<string, { coverId: bigint; cover: number; received: number; insured: Map<string, number> }>()
  const enrolled = listGenerations(world).map(one => readEvents(world, findContracts(world, one).runs, 'Enrolled'))
  for (const { args } of (await Promise.all(enrolled)).flat()) {
    const { seller, coverId, members } = args
    const id = keccak256(encodeAbiParameters(GROUP, ['Nexus group', seller, coverId]))
    const received = sum(payouts.map(one => (one.args.id === coverId ? Number(one.args.assets) : 0)))
    const group = groups.get(id) ?? { coverId, cover: 0, received, insured: new Map<string, number>() }
    group.cover += Number(members.total)
    for (const { member, assets } of await world.lists.members(members))
      group.insured.set(member, (group.insured.get(member) ?? 0) + assets)
    groups.set(id, group)
  }
  return groups
}

async function readRunsOf(world: World, generation: number) {
  const { lists } = world
  const { runs: contract } = findContracts(world, generation)
  const [opened, returns, verdicts, abandoned, released] = await Promise.all([
    readEvents(world, contract, 'RunOpened'),
    readEvents(world, contract, 'LinesReturned'),
    readEvents(world, contract, 'RunAnswered'),
    readEvents(world, contract, 'RunAbandoned'),
    readEvents(world, contract, 'RunBondReleased'),
  ])
  const runs = []
  for (const { runId, run, sources } of opened.map(one => one.args)) {
    const isOwn = (event: { args: { runId: string } }) => event.args.runId === runId
    const lines = await lists.lines({ hash: run.lines, total: run.assets, count: run.count })
    const verdict = verdicts.findLast(isOwn)?.args.verdict
    const said = verdict
      ? await lists.states({ hash: verdict.states, total: verdict.paidAssets, count: run.count })
      : []
    expect(run.rail.slice(-2), `the mark of run ${runId}`).to.equal('01')
    const givenBack = new Set(
      (await Promise.all(returns.filter(isOwn).map(one => lists.returns(one.args.lines)))).flat(),
    )
    const isAbandoned = abandoned.some(isOwn)
    const states = lines.map((_, n) => (isAbandoned && said[n] !== 'paid' ? 'returned' : (said[n] ?? 'open')))
    const claimed = [...givenBack].filter(n => states[n] !== 'returned').length
    runs.push({ runId, claimed, cents: Number(run.amount), sources, lines, states, isReleased: released.some(isOwn) })
  }
  return runs
}

/** In the chain's order. */
export const readRuns = async (world: World) =>
  (await Promise.all(listGenerations(world).map(one => readRunsOf(world, one)))).flat()

export async function countLines(world: World) {
  const runs = await readRuns(world)
  const count = (state: string, some = runs) =>
    sum(some.map(({ states }) => states.filter(one => one === state).length))
  return {
    runs: runs.length,
    opened: sum(runs.map(one => one.lines.length)),
    paid: count('paid'),
    returned: count('returned'),
    /** Given back by the provider, and without a verdict so far. */
    claimed: sum(runs.map(one => one.claimed)),
    released: count(
      'paid',
      runs.filter(one => one.isReleased),
    ),
  }
}

/** When a season has closed, the lists have its farmers' sums, no line was more than she was owed, and she has all of her share. */
export async function auditLines(world: World, season: Season): Promise<void> {
  const [groups, runs] = await waitUntil(world, 'the public lists', () =>
    Promise.all([readGroups(world), readRuns(world)]),
  )
  expect(await readEvents(world, findContracts(world).orders, 'OrderOpened'), 'single orders').to.have.length(0)
  const sorted = (sums: Iterable<number>) => [...sums].sort((a, b) => a - b).join()
  for (const [n, district] of [...season.premiums.keys()].entries()) {
    const own = [...groups.values()].filter(({ coverId }) => coverId === listCoverIds(season)[n])
    const farmers = listLiving(world.schedule, season.year).filter(one => one.district === district)
    expect(sorted(own.flatMap(one => [...one.insured.values()])), district).to.equal(
      sorted(farmers.map(one => sumInsured([one]))),
    )
  }

  const paid = new Map<string, { assets: number; cents: number }>()
  for (const { runId, cents, sources, lines, states } of runs) {
    expect(sum(lines.map(one => one.cents)), `the shillings of run ${runId}`).to.equal(cents)
    for (const [n, line] of lines.entries()) {
      const name = `line ${n} of run ${runId}`
      const { insured, cover } = groups.get(line.origin) ?? expect.fail(`${name} has no group`)
      const received = Number(sources.find(({ id }) => id === line.origin)?.receivedAssets)
      const before = paid.get(line.origin + line.member) ?? { assets: 0, cents: 0 }
      expect(line.assets, name).to.be.at.most(
        computeShare(insured.get(line.member) ?? 0, received, cover) - before.assets,
      )
      if (states[n] === 'paid')
        paid.set(line.origin + line.member, { assets: before.assets + line.assets, cents: before.cents + line.cents })
    }
  }
  if (isStranded(world.schedule, season.year)) return
  for (const [id, { insured, received, cover }] of groups)
    for (const [member, own] of insured) {
      const [share, got] = [computeShare(own, received, cover), paid.get(id + member)]
      expect(got?.cents ?? 0, `the shillings of ${member}`).to.equal(toCents(share))
      expect(share - (got?.assets ?? 0), `what is left of ${member}`).to.be.below(UNITS_PER_CENT)
    }
}
