/** Evidence is wrong, and the seats or a panel must say so in time. */
import { expect } from 'chai'
import { allowAlarms, hearAlarm } from '../engine/alarms.ts'
import { describeOperator } from '../engine/network.ts'
import { attempt, doDuty, hear, run } from '../engine/people.ts'
import { SEATS } from '../engine/seats.ts'
import { stopAt, waitUntil } from '../engine/time.ts'
import { has, pick } from '../engine/troubles.ts'
import { readAnchors, readSlashed } from './chain.ts'
import { locate, readOperators } from './generations.ts'
import { changeCommittee } from './governance.ts'
import { UNMEASURED } from './incidents.ts'
import type { World } from './world.ts'

const DOUBTED = ['false-evidence', 'evidence-not-checked', 'source-corrected']
/** Until a dispute ends by itself. */
const DISPUTE_DAYS = 14

const ruleWhenAsked = (world: World, finding: string) =>
  world.habits.set('dispute.rule', letter => doDuty(world, letter, { finding, reason: 'We have read the source' }))

async function awaitVoid(world: World, aepId: string): Promise<void> {
  const readState = async () => (await readAnchors(world)).find(one => one.aepId === aepId)?.state
  await waitUntil(world, `${aepId} to be void`, async () => expect(await readState()).to.equal('void'), DISPUTE_DAYS)
  world.habits.delete('dispute.rule')
}

/** The source changes a value while its evidence can still be disputed. */
export async function voidRevised(world: World): Promise<void> {
  world.source.isRevised = true
  allowAlarms(world, [...DOUBTED, ...UNMEASURED], 5)
  ruleWhenAsked(world, 'void')
  const { message } = await hearAlarm(world, 'source-corrected', 'nexus dispute open')
  const [, aepId = ''] = /dispute open (0x\w+)/.exec(message) ?? []
  // A relayer that did not sign may have disputed it already.
  await attempt(world, `dispute open ${aepId} --reason revised --yes`, 'admin')
  await awaitVoid(world, aepId)
}

/** Three operators will sign rain that did not fall. @param about a district and a day */
export function beginLie(world: World, about: string): void {
  world.mirror.liesAbout = about
  allowAlarms(world, [...DOUBTED, ...UNMEASURED, 'not-in-committee', 'evidence-heard', 'finding-waits'], 80)
  if (has(world.schedule, 'lie')) ruleWhenAsked(world, 'voidAndSlash')
}

/** The fourth operator disputes it by itself. If the seats do not answer, the insurer asks for a hearing. */
export async function punishLiars(world: World): Promise<void> {
  const { message } = await hearAlarm(world, 'false-evidence', 'rul')
  const { aepId } = (await readAnchors(world)).find(one => message.includes(one.aepId)) ?? expect.fail(message)
  if (has(world.schedule, 'unruled-lie')) {
    await hear(world, pick(SEATS, 0), 'dispute.rule')
    await run(world, `dispute hear ${aepId} --yes`, 'admin')
    world.habits.set('dispute.overrule', async ({ duty }) => stopAt(world, 1_000 * (duty?.deadline ?? 0)))
  }
  await awaitVoid(world, aepId)
  world.mirror.liesAbout = ''
  await waitUntil(
    world,
    'the keeper to take three bonds',
    async () => expect(await readSlashed(world)).to.have.length(3),
    8,
  )
  await hear(world, pick(SEATS, 0), 'staking.succeed')
  const { port, suffix } = locate(world)
  if (readOperators(world).some(one => 'card' in one)) await world.network.stopProcess('partner')
  await changeCommittee(world, [
    ...[5, 6, 7].map(n => describeOperator(world, port, n, suffix)),
    pick(readOperators(world), 3),
  ])
}
