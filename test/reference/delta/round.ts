/** The residents share out the city's credits between a dyke and pumps. */
import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import { readBalance } from '../engine/events.ts'
import { usdc } from '../engine/network.ts'
import { addPerson, attempt, doDuty, hear, run } from '../engine/people.ts'
import { awaitDecision, propose } from '../engine/seats.ts'
import { passTime, waitUntil } from '../engine/time.ts'
import { has, pick, YEARS } from '../engine/troubles.ts'
import { meet } from '../engine/world.ts'
import { computeRound, FORGED_BALLOT } from './checker.ts'
import { findPlan, proposeAndPass } from './council.ts'
import { CREDITS, PROJECTS } from './schedule.ts'
import type { City } from './world.ts'

const [YEAR] = YEARS
const SECRET = '--secret residents.secret'

const hasReviewer = ({ schedule }: City) => has(schedule, 'lost-reviewer', 'hostile-reviewer')

export async function reviewProjects(world: City): Promise<void> {
  const { round } = findPlan(world)
  for (const who of PROJECTS) {
    await run(world, `round apply ${round} --dossier ${who}.md --yes`, who)
    if (hasReviewer(world))
      await doDuty(world, await hear(world, 'reviewer', 'round.review'), { reason: 'It protects many' })
  }
  if (hasReviewer(world)) return
  await hear(world, 'clerk', 'round.review')
  const applicants = PROJECTS.map(world.network.addressIn).join(' ')
  await proposeAndPass(world, `rail review ${round} --rail 1 --accept ${applicants} --description "Both protect many"`)
}

/** @returns the code of each household that has not used hers */
async function printLetters(world: City): Promise<(id: number) => string> {
  const file = `letters-${world.typed.length}.csv`
  await run(
    world,
    `residents letters ${findPlan(world).register} households.csv --site https://delta.example ${SECRET} --out ${file}`,
  )
  const rows = readFileSync(world.network.file(file), 'utf8')
    .split('\n')
    .map(row => row.split(','))
  return id => rows.find(([person]) => person === `${id}`)?.[3] ?? expect.fail(`household ${id} has no letter`)
}

function describeBallot(world: City, ballot: readonly number[], code?: string): string {
  const choices = ballot.flatMap((credits, project) => (credits > 0 ? `${project}=${credits}` : []))
  return `residents vote ${findPlan(world).round} ${choices.join(' ')}${code ? ` --code ${code}` : ''} --yes`
}

async function vote(world: City, who: string, ballot: readonly number[], code: string): Promise<void> {
  await addPerson(world, who)
  await run(world, describeBallot(world, ballot, code), who)
}

async function replaceLetter(world: City, id: number): Promise<string> {
  await run(world, `residents replace-letter ${findPlan(world).register} ${id} ${SECRET} --yes`, 'clerk')
  return (await printLetters(world))(id)
}

/** Another key has used her letter: a thief's, or one that she has lost. @returns her new code */
async function loseLetter(world: City, id: number, code: string): Promise<string> {
  const other = `other-key-${id}`
  async function beRefused(ballot: readonly number[]): Promise<void> {
    expect((await attempt(world, describeBallot(world, ballot), other)).status, `the ballot ${ballot}`).not.to.equal(0)
  }
  await vote(world, other, FORGED_BALLOT, code)
  await beRefused([1, CREDITS])
  const replacement = await replaceLetter(world, id)
  await beRefused([CREDITS])
  return replacement
}

export async function castBallots(world: City): Promise<void> {
  const { schedule, losses } = world
  const findCode = await printLetters(world)
  await passTime(world, `${YEAR}-10-08`)
  for (const [n, ballot] of schedule.ballots.entries()) {
    const id = n + 1
    const isLost = (id === 2 && meet(world, 'lost-resident')) || (id === 3 && meet(world, 'hostile-resident'))
    await vote(world, `resident-${id}`, ballot, isLost ? await loseLetter(world, id, findCode(id)) : findCode(id))
  }
  if (!meet(world, 'hostile-clerk')) return
  await vote(world, 'straw-man', FORGED_BALLOT, await replaceLetter(world, 1))
  const steered = pick(computeRound(schedule, false), 0).whole - pick(computeRound(schedule), 0).whole
  losses.push(`The clerk voted in a resident's place, which took ${usdc(steered)} from the dyke`)
}

const awaitGrant = (world: City, name: string, units: number) =>
  waitUntil(world, `the money of the ${name}`, async () =>
    expect(await readBalance(world, world.network.addressIn(name))).to.equal(units),
  )

export async function payProjects(world: City): Promise<void> {
  await passTime(world, `${YEAR}-10-22`)
  for (const { name, first } of computeRound(world.schedule)) await awaitGrant(world, name, first)
}

/** She forfeits one project's milestone, and asks for the other's. */
async function abuseReview(world: City): Promise<void> {
  const { network, schedule, losses } = world
  const { round } = findPlan(world)
  const { whole, final } = pick(computeRound(schedule), 1)
  await run(world, `round forfeit ${round} 1 --reason Late --yes`, 'reviewer')
  losses.push(`The reviewer forfeited ${usdc(whole - final)} of the pumps`)
  await run(
    world,
    `round propose-recipient ${round} 0 ${network.addressIn('reviewer')} --reason "Lost key" --yes`,
    'reviewer',
  )
  world.habits.set('round.take-over', letter => doDuty(world, letter))
  await doDuty(world, await hear(world, 'dyke', 'round.object'))
}

/** The seats accredit its engineer. A milestone that nobody releases is paid next summer. */
export async function finishDyke(world: City): Promise<void> {
  const { network, schedule } = world
  const credential = `${network.addressIn('engineer')} --field engineering --until 2030-12-31 --reason Chartered`
  network.write('engineer.json', await run(world, `credential issue ${credential} --as-calls`))
  const decision = await propose(world, 'nvm open --calls engineer.json')
  if (meet(world, 'hostile-reviewer')) await abuseReview(world)
  else if (!meet(world, 'lost-reviewer')) {
    await hear(world, 'clerk', 'round.milestone')
    await proposeAndPass(world, `rail release ${findPlan(world).round} 0 --rail 1 --description "It stands"`)
    await awaitGrant(world, 'dyke', pick(computeRound(schedule), 0).whole)
  }
  await awaitDecision(world, decision)
}
