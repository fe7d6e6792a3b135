import { concat, type Hex, toHex } from 'viem'
import { prepareOpenRound } from '../../../services/lib/src/index.ts'
import { hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'
import { DATES, leafOf } from './round.ts'

const CREDITS = 10
const [REPLACED, MOVED, MISTAKEN] = [2, 3, 4]

const choose = (projectId: number, credits: number) => (projectId << 16) | credits

/** Four residents spend a city's credits on two projects. One needs a new letter, one moves away, and one is removed by mistake. */
export async function residents(stage: Stage) {
  const { client, manifest, keeper, stranger, token } = stage
  const factory = stage.at('RoundFactory', manifest.funding.factory)
  const [clerk, council, reviewer] = ['clerk', 'council', 'reviewer'].map(name => stage.cast(name, { keys: [name] }))
  const city = stage.cast('city', { is: ['sponsor', 'funder'] })
  const projects = ['park', 'library'].map(name => stage.cast(name, { is: ['project'], keys: ['holder'] }))
  const people = [1, 2, 3, 4].map(id => stage.cast(`resident${id}`, { keys: ['resident'] }))
  // A letter's code is a key.
  const [lostLetter, ...letters] = [0, 1, 2, 3, 4].map(id => stage.cast(`letter${id}`))
  const register = await stage.deploy('ResidentRegister', factory.address, clerk, council, city, hash('secret'))
  const terms = {
    version: 1,
    metadataURI: 'data:,Budget',
    asset: 'nxUSD',
    variant: 'capital-constrained',
    milestoneBps: [10_000],
    reviewer,
    gate: register.address,
    ...DATES,
  }
  await stage.decide(...(await prepareOpenRound(client, { manifest, terms })).calls)
  const round = stage.at('QuadraticRound', factory.events('RoundOpened')[0].round)
  const credits = stage.at('RoundCredits', await register.read('creditsOf', round.address))
  await token.write(city, 'approve', round.address, usd(1000))
  await round.write(city, 'fundPool', usd(1000))
  for (const project of projects) {
    await round.write(project, 'applyAsProject', hash(project), 'data:,plan')
    await round.write(reviewer, 'review', project, hash(project), true, hash('fine'))
  }
  await register.write(clerk, 'enrol', 1, concat(letters.with(REPLACED - 1, lostLetter)))
  await register.write(clerk, 'offerCredits', round.address, CREDITS, usd(2))
  await token.write(city, 'transfer', credits.address, usd(2 * CREDITS * people.length))
  await stage.goTo(DATES.contributeFrom)
  await stage.begin()

  await register.may(clerk, 'offerCreditsAt', factory.address, round.address, CREDITS, usd(1))
  await register.may(council, 'setClerk', council)
  await register.write(clerk, 'replaceLetter', REPLACED, 1, letters[REPLACED - 1])
  for (const [n, person] of people.entries()) {
    await register.write(person, 'useLetter', ...(await register.sign([letters[n]], person, 'useLetter', n + 1, '0x')))
    await register.write(person, 'vote', round.address, [choose(0, 2 + n), choose(1, 7 - n)])
  }
  await register.may(people[0], 'vote', round.address, [choose(0, CREDITS)])
  async function setLeft(id: number, hasLeft: boolean): Promise<Hex> {
    await register.write(clerk, 'setLeft', [id], hasLeft)
    return register.read('voterOf', id)
  }
  const recount = () => register.write(keeper, 'recount', round.address, [MOVED, MISTAKEN])
  const leaver = await setLeft(MOVED, true)
  await round.write(keeper, 'strike', leaver)
  await stage.goTo(await round.read('refundableFrom', leaver))
  for (const projectId of projects.keys()) await round.write(keeper, 'refund', projectId, leaver, 0)
  await stage.goTo(DATES.contributeUntil)
  await setLeft(MISTAKEN, true)
  await recount()
  await stage.wait(1)
  await round.may(stranger, 'renewAttestation', await setLeft(MISTAKEN, false), toHex(MISTAKEN, { size: 32 }))
  await recount()
  await credits.may(stranger, 'returnUnused', token.address)
  await register.write(keeper, 'returnCredits', round.address)
  await stage.goTo(DATES.reviewUntil)
  await round.write(keeper, 'tally', 100n)

  for (const call of [register.call('returnCredits', round.address), round.call('refundPool', city)]) stage.serve(call)
  for (const [n, to] of projects.entries()) {
    stage.serve(round.call('collectContributed', n, 0, to), to)
    stage.serve(round.call('collectMatch', n, to, leafOf(n), []), to)
  }
  return ['stranger', 'resident3', 'letter0', 'clerk', 'council']
}
