/** A household complains, the city does not answer, and drawn arbiters rule. */
import { readFileSync } from 'node:fs'
import { grievancePanelsAbi } from '@nexus/chain/abi/GrievancePanels'
import { grievanceRailAbi } from '@nexus/chain/abi/GrievanceRail'
import { expect } from 'chai'
import { readBalance, readEvents } from '../engine/events.ts'
import { addContacts, applyNetwork, usdc } from '../engine/network.ts'
import { hear, run } from '../engine/people.ts'
import { passTime, waitUntil } from '../engine/time.ts'
import { pick } from '../engine/troubles.ts'
import { meet } from '../engine/world.ts'
import { ARBITER_COUNT, BONDS, CLAIM, computeComplaint, listRulings, SAVINGS } from './checker.ts'
import { stopOnceAt } from './council.ts'
import type { City } from './world.ts'

export const ARBITERS = Array.from({ length: ARBITER_COUNT }, (_, n) => `arbiter-${n}`)
const STATES = ['none', 'answering', 'mediating', 'drawing', 'hearing', 'appealable', 'closed']

async function readCase({ network }: City) {
  const rail = { address: network.read('manifest.json').grievance.rail, abi: grievanceRailAbi }
  const found = await network.chain.client.readContract({ ...rail, functionName: 'grievanceOf', args: [1n] })
  return { ...found, state: pick(STATES, found.state) }
}

async function readPanels(world: City) {
  const { network } = world
  const panels = { address: network.read('manifest.json').grievance.panels, abi: grievancePanelsAbi }
  return (await readEvents(world, panels, 'PanelDrawn')).map(({ args }) => ({
    ...args,
    names: args.arbiters.flatMap(account => ARBITERS.filter(who => network.addressIn(who) === account)),
  }))
}

/** The chain makes only the blocks that somebody waits for. */
const awaitPanel = (world: City, instance: number) =>
  waitUntil(
    world,
    `the draw of panel ${instance + 1}`,
    async () => {
      const missing = (await readCase(world)).drawBlock - (await world.network.chain.client.getBlockNumber())
      if (missing > 0n) await world.chain.mine(Number(missing))
      return (await readPanels(world))[instance] ?? expect.fail('there is none')
    },
    2,
  )

/** Those who stay away have been told too. */
async function holdHearing(world: City, instance: number, rulings: readonly (number | null)[]): Promise<void> {
  const { names, commitBy, revealBy } = await awaitPanel(world, instance)
  const present = names.filter((_, n) => rulings[n] !== null)
  for (const [n, who] of names.entries()) {
    await hear(world, who, 'complaint.commit')
    const ruling = rulings[n] === 0 ? '--dismiss' : `--uphold ${rulings[n]}`
    if (present.includes(who))
      await run(world, `complaint commit 1 --file ${who}/vote.json ${ruling} --reasons-file reasons.md --yes`, who)
    else world.losses.push(`${who} ignored a hearing, and paid its penalty`)
  }
  if (present.length < names.length) await passTime(world, 1_000 * (present.length > 0 ? commitBy : revealBy))
  for (const who of present) {
    await hear(world, who, 'complaint.reveal')
    await run(world, `complaint reveal 1 --file ${who}/vote.json --yes`, who)
  }
}

export async function hearComplaint(world: City): Promise<void> {
  const { network, schedule, delays } = world
  for (const kind of ['silent-arbiter', 'silent-panel', 'hostile-arbiter']) meet(world, kind)
  const appeals = meet(world, 'hostile-party')
  network.write('claim.txt', 'Nobody told us that the cover pays by the gauges.')
  network.write('reasons.md', 'We have read the leaflet.')
  const claim = `--respondent ${network.addressIn('clerk')} --rail 1 --compensation "${usdc(CLAIM)}" --claim-file claim.txt`
  await run(world, `complaint open ${claim} --yes`, 'complainant')
  await hear(world, 'clerk', 'complaint.answer')
  // The watcher reads their lists at each look, so they are its contacts only for the hearing.
  const contacts = readFileSync(network.file('contacts.csv'), 'utf8')
  addContacts(world, [...ARBITERS, 'complainant'])
  for (const who of ARBITERS) delays.set(who, () => 20)
  await applyNetwork(world)
  await passTime(world, 1_000 * Number((await readCase(world)).deadline))
  for (const [instance, rulings] of listRulings(schedule).entries()) {
    if (instance > 0 && appeals) {
      await hear(world, 'complainant', 'complaint.appeal', 4)
      await run(world, 'complaint appeal 1 --yes', 'complainant')
    }
    await holdHearing(world, instance, rulings)
  }
  network.write('contacts.csv', contacts)
  await applyNetwork(world)
  await waitUntil(
    world,
    'the case to close',
    async () => {
      const { state, deadline } = await readCase(world)
      if (state === 'appealable') stopOnceAt(world, deadline)
      expect(state).to.equal('closed')
    },
    20,
  )
}

export async function auditComplaint(world: City): Promise<void> {
  const { network, schedule, losses } = world
  const { rewards, complainant, ledger, denied } = computeComplaint(schedule)
  const seated = (await readPanels(world)).flatMap(one => one.names)
  const readGain = async (who: string) => (await readBalance(world, network.addressIn(who))) - SAVINGS
  if (denied > 0)
    losses.push(`One arbiter stayed away and one was hostile. The complainant did not appeal, and lost ${usdc(denied)}`)
  await waitUntil(world, 'the money of the case', async () => {
    expect(await readGain('complainant'), 'the complainant').to.equal(complainant)
    for (const who of ARBITERS)
      expect(await readGain(who), who).to.equal((rewards.flat()[seated.indexOf(who)] ?? 0) - BONDS.arbiter)
    expect(await readBalance(world, network.read('manifest.json').grievance.ledger), 'bonds and reserve').to.equal(
      ledger,
    )
  })
}
