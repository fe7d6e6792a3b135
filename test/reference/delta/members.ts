/** The troubles of the council and of its guardian. */
import { expect } from 'chai'
import { usdc } from '../engine/network.ts'
import { doDuty, readJson, run } from '../engine/people.ts'
import { passTime } from '../engine/time.ts'
import { meet } from '../engine/world.ts'
import { computeFunds, computeSeason } from './checker.ts'
import { applyRail, awaitVotes, FILES, findPlan, hearOfFailure, passVotes, proposeAndPass } from './council.ts'
import type { City } from './world.ts'

async function replaceMember(world: City, who: string): Promise<void> {
  const { network } = world
  const [old, next] = [network.addressIn(who), network.addressIn('successor')]
  await run(world, `rail remove --rail 1 --accounts ${old} --description "Her key is gone" --yes`, 'mayor')
  await run(world, `rail join --rail 1 --account ${next} --reason "Her new key" --yes`, 'mayor')
  await passVotes(world)
  network.write(FILES.city, JSON.stringify(network.read(FILES.city)).replaceAll(old, next))
}

async function attemptTheft(world: City): Promise<void> {
  const { network, schedule, council } = world
  const payment = `--to ${network.addressIn('deputy')} --amount "${usdc(computeFunds(schedule).capital)}"`
  const { effects } = await readJson(world, `rail spend --rail 1 ${payment} --description Sandbags --yes`, 'deputy')
  council.hostile = 'deputy'
  council.opposed.add(effects.proposalId)
  expect(await awaitVotes(world)).to.deep.equal(['defeated'])
}

export async function meetMembers(world: City): Promise<void> {
  const { council, network, clerks } = world
  if (meet(world, 'silent-member') || meet(world, 'lost-member')) council.absent.add('deputy')
  if (meet(world, 'hostile-member')) await attemptTheft(world)
  if (meet(world, 'hostile-member') || meet(world, 'lost-member')) await replaceMember(world, 'deputy')
  if (!meet(world, 'lost-clerk')) return
  council.absent.add('clerk')
  await replaceMember(world, 'clerk')
  await run(world, `residents set-clerk ${findPlan(world).register} ${network.addressIn('successor')} --yes`, 'mayor')
  clerks.city = 'successor'
}

/** It cancels whatever it hears of, and objects to its replacement. */
async function overcomeGuardian(world: City): Promise<void> {
  const { habits, delays, network } = world
  for (const topic of ['rail.guard', 'rail.object'])
    habits.set(topic, async letter => letter.to === 'guardian' && doDuty(world, letter))
  delays.set('guardian', () => 6)
  expect([...new Set(await awaitVotes(world))]).to.deep.equal(['cancelled'])
  const again = await hearOfFailure(world)
  const guardian = network.addressIn('admin')
  network.write('guardian.json', [{ contract: 'RailGovernor', function: 'setProposalGuardian', args: [guardian] }])
  await proposeAndPass(world, 'rail propose --rail 1 --calls guardian.json --description "It blocks everything"')
  for (const topic of ['rail.guard', 'rail.object']) habits.delete(topic)
  await proposeAndPass(world, ...again)
}

/** When the council is back, the layer is no longer on sale. Credits and dividend are asked for again. */
async function goWithoutLayer(world: City, year: number): Promise<void> {
  const { schedule, losses } = world
  const { payout, earned } = computeSeason(schedule, year).offeredLayer
  if (payout > earned) losses.push(`The council ignored the vote on its layer, which cost it ${usdc(payout - earned)}`)
  await passTime(world, `${year}-04-20`)
}

/** On the layer, the credits and the dividend. */
export async function voteAfterSales(world: City, year: number): Promise<void> {
  const { council } = world
  await passTime(world, `${year}-03-27`)
  await applyRail(world)
  if (meet(world, 'hostile-guardian')) return overcomeGuardian(world)
  if (!meet(world, 'late-council') && !meet(world, 'absent-council')) return passVotes(world)
  const { absent } = council
  council.absent = new Set(['clerk', 'mayor', 'deputy', 'successor'].filter(who => who !== world.clerks.city))
  expect([...new Set(await awaitVotes(world))]).to.deep.equal(['defeated'])
  council.absent = absent
  if (meet(world, 'absent-council')) await goWithoutLayer(world, year)
  await proposeAndPass(world, ...(await hearOfFailure(world)))
}
