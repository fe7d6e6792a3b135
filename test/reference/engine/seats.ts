/** Six institutions, which vote when a letter asks them to. */
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { expect } from 'chai'
import { configure } from '../../more/support/installed-network.ts'
import { DAY_MS, MINUTE_MS } from './calendar.ts'
import { readEvents } from './events.ts'
import { addContacts } from './network.ts'
import { addPerson, doDuty, readJson } from './people.ts'
import type { Letter } from './post.ts'
import { stopAt, waitUntil } from './time.ts'
import { meet, type World } from './world.ts'

export const SEATS = [0, 1, 2, 3, 4, 5].map(n => `seat-${n}`)
/** Five can decide everything. So the seat that is silent, lost or hostile is always this one. */
const ABSENT = 'seat-5'
const FORGETFUL = 'seat-4'
/** A keeper leaves a decision to the seats for ten minutes. */
const KEEPER_WAITS_MS = 11 * MINUTE_MS
export const NEVER = Number.POSITIVE_INFINITY

const decisionOf = ({ duty }: Letter) => `${duty?.action.input['decision']}`

async function hasEnded(world: World, id: string, event: 'DecisionExecuted' | 'DecisionKilled'): Promise<boolean> {
  const module = { address: world.network.read('manifest.json').governance.nvm, abi: nexusValidationModuleAbi }
  return (await readEvents(world, module, event)).some(({ topics }) => topics[1] === id)
}

export function addSeatHabits(world: World): void {
  const { habits, opposed } = world
  habits.set('nvm.vote', letter =>
    doDuty(world, letter, { choice: opposed.get(decisionOf(letter)) === 'at once' ? 'veto' : 'yes', reason: 'Read' }),
  )
  habits.set('nvm.veto', async letter => {
    if (opposed.has(decisionOf(letter))) await doDuty(world, letter, { reason: 'We have found a risk' })
    else stopAt(world, 1_000 * (letter.duty?.deadline ?? 0) + KEEPER_WAITS_MS)
  })
  habits.set(
    'nvm.execute',
    async letter => (await hasEnded(world, decisionOf(letter), 'DecisionExecuted')) || doDuty(world, letter),
  )
}

/** She acts only on a reminder, which comes with a quarter of the time left, and at most a week before the end. */
function awaitReminder(world: World, { kind, duty, atMs }: Letter): number | undefined {
  if (kind === 'duty-soon') return undefined
  const endMs = 1_000 * (duty?.deadline ?? 0)
  if (duty?.kind === 'nvm.vote') stopAt(world, endMs - Math.min((endMs - atMs) / 4, 7 * DAY_MS))
  return NEVER
}

/** The next apply hands every power over. */
export async function appointSeats(world: World): Promise<void> {
  const { schedule, struck, delays, network } = world
  const seats = []
  for (const [n, name] of SEATS.entries())
    seats.push({
      name,
      owner: await addPerson(world, name),
      until: `${2030 + (n >> 2)}-${['01', '04', '07', '10'][n % 4]}-28`,
    })
  configure(network, 'network.json', { seats })
  addContacts(world, SEATS)
  addSeatHabits(world)
  for (const trouble of schedule.troubles.filter(({ kind }) => kind === 'silent-seats' || kind === 'lost-seat')) {
    struck.add(trouble)
    delays.set(ABSENT, () => NEVER)
    if (trouble.kind === 'silent-seats') delays.set(FORGETFUL, letter => awaitReminder(world, letter))
  }
}

/** @param command such as `nvm open --calls FILE` @returns the decision's ID */
export async function propose(world: World, command: string, seat = 0): Promise<string> {
  const { effects } = await readJson(world, `${command} --seat ${seat} --reason "As we discussed" --yes`, SEATS[seat])
  return effects.decisionId
}

/** A veto of a seat that had agreed can take the quorum away. The vote then lapses. */
async function hasFailed(world: World, id: string): Promise<boolean> {
  if (await hasEnded(world, id, 'DecisionKilled')) return true
  const deadlines = world.post.letters.flatMap(one => (decisionOf(one) === id && one.duty?.deadline) || [])
  if (deadlines.length === 0) return false
  const endMs = 1_000 * Math.max(...deadlines) + DAY_MS
  stopAt(world, endMs)
  return world.calendar.nowMs() > endMs && !(await hasEnded(world, id, 'DecisionExecuted'))
}

/** Until it is executed, or has failed if the seats oppose it. */
export const awaitDecision = (world: World, id: string, days = 45): Promise<unknown> =>
  waitUntil(
    world,
    `the end of decision ${id}`,
    async () =>
      expect(await (world.opposed.has(id) ? hasFailed(world, id) : hasEnded(world, id, 'DecisionExecuted'))).to.equal(
        true,
      ),
    days,
  )

/** @param calls a file that a command has written for the seats */
export const decide = async (world: World, calls: string): Promise<unknown> =>
  awaitDecision(world, await propose(world, `nvm open --calls ${calls}`))

/** In its year, a seat asks for every power for itself. From then on it vetoes whatever it hears of. */
export async function meetHostileSeat(world: World): Promise<void> {
  if (!meet(world, 'hostile-seat')) return
  const { network, habits, opposed, delays } = world
  network.write('coup.json', [
    { contract: 'AccessManager', function: 'grantRole', args: [0, network.addressIn(ABSENT), 0] },
  ])
  const id = await propose(world, 'nvm open --calls coup.json', SEATS.indexOf(ABSENT))
  opposed.set(id, 'at once')
  const honest = habits.get('nvm.vote')
  habits.set('nvm.vote', async letter =>
    letter.to === ABSENT
      ? doDuty(world, letter, { choice: decisionOf(letter) === id ? 'yes' : 'veto', reason: 'Mine' })
      : honest?.(letter),
  )
  delays.set(ABSENT, ({ duty }) => (duty?.kind === 'nvm.vote' ? 0 : NEVER))
  await awaitDecision(world, id)
}
