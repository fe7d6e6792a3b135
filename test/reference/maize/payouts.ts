/** A season after its sale. Services measure and pay, and two officers approve. */
import { expect } from 'chai'
import { allowAlarms, hearAlarm } from '../engine/alarms.ts'
import { strike } from '../engine/faults.ts'
import { hear, listDuties, type } from '../engine/people.ts'
import { passTime, stopAt, waitUntil } from '../engine/time.ts'
import { has, pick, sum } from '../engine/troubles.ts'
import { meet } from '../engine/world.ts'
import { findFinalityMs, readAnchors, readCovers, readPayouts } from './chain.ts'
import { computeBooks, computePayout, judgePhase, sumInsured, UNITS_PER_CENT, WAIT_DAYS } from './checker.ts'
import { nameHeirs, readHeld } from './deaths.ts'
import { beginLie, punishLiars, voidRevised } from './disputes.ts'
import { findSeller, locate } from './generations.ts'
import { followSource, interruptSource, stopOperator, UNMEASURED } from './incidents.ts'
import { approveAlone, holdCommittee } from './keys.ts'
import { countLines } from './runs.ts'
import {
  addDays,
  DELAY_DAYS,
  findDayRate,
  isStranded,
  LIES,
  listLiving,
  listPhaseDays,
  type Trouble,
} from './schedule.ts'
import type { Season, World } from './world.ts'

const OPEN = 0
/** When the insurer can pay only what the tokens are worth. */
const FALLEN_RATE = 115

/** What each district is due today for the phases up to this one, and whether that phase must have evidence. */
function judgeDistricts({ schedule, calendar }: World, year: number, phase: number) {
  return schedule.districts.map(({ name }) => {
    const members = listLiving(schedule, year).filter(one => one.district === name)
    const phases = Array.from({ length: phase + 1 }, (_, n) => judgePhase(schedule, name, year, n, calendar.today()))
    const amounts = phases.map(one => (one.hasIndex ? one.lowest : 0))
    const isExhausted = computePayout(members, amounts.slice(0, -1)) === sumInsured(members)
    const { hasIndex } = pick(phases, phase)
    return { due: computePayout(members, amounts), needsEvidence: hasIndex && !isExhausted, hasIndex }
  })
}

const awaitEvidence = (world: World, end: string, count: number) =>
  waitUntil(
    world,
    `the evidence of the phase that ends on ${end}`,
    async () => {
      const anchors = (await readAnchors(world, Date.parse(end) / 1_000)).filter(one => one.state !== 'void')
      expect(new Set(anchors.map(one => one.feedId)).size).to.be.at.least(count)
    },
    2,
  )

/** From the day on which evidence is due until the phones have their money. @returns whether every district has its index */
async function runRound(world: World, season: Season, phase: number, waitedDays: number): Promise<boolean> {
  const { schedule, source } = world
  const { year } = season
  const days = listPhaseDays(year, phase)
  const end = addDays(`${days.at(-1)}`, 1)
  const meetNow = (kind: Trouble['kind']) => (waitedDays < WAIT_DAYS ? meet(world, kind, phase) : undefined)
  const dueMs = Date.parse(addDays(end, waitedDays))
  const [lie, revision, move, outage] = [
    meetNow('lie') ?? meetNow('unruled-lie'),
    meetNow('revision'),
    meetNow('source-moves'),
    meetNow('source-down'),
  ]
  if (lie) beginLie(world, `${pick(schedule.districts, lie.target).name} ${days[20]}`)
  if (move) await followSource(world, dueMs)
  if (outage) await interruptSource(world, dueMs)
  await passTime(world, dueMs)
  const beganMs = performance.now()
  // A dispute needs the honest operator's machine within the challenge window.
  if (!lie && !revision) await strike(world, year, phase, 'evidence')
  const districts = judgeDistricts(world, year, phase)
  const count = districts.filter(one => one.needsEvidence).length
  await awaitEvidence(world, end, count)
  const endAlarms = allowAlarms(world, ['premium-payouts-due'], 90)
  if (revision) await voidRevised(world)
  if (lie) await punishLiars(world)
  if (meetNow('hostile-operator')) await holdCommittee(world)
  await awaitEvidence(world, end, count)
  await passTime(world, await findFinalityMs(world))
  if (meetNow('late-revision')) source.isRevised = true
  await strike(world, year, phase, 'settlement')
  await waitUntil(
    world,
    `the payouts of the phase that ends on ${end}`,
    async () => {
      stopAt(world, await findFinalityMs(world))
      expect(await readCollected(world, [season])).to.be.at.least(sum(districts.map(one => one.due)))
    },
    2,
  )
  await payPhones(world, year, phase, beganMs)
  endAlarms()
  return districts.every(one => one.hasIndex)
}

export async function measurePhase(world: World, season: Season, phase: number): Promise<void> {
  const restart = meet(world, 'operator-down', phase) && stopOperator(world)
  for (const waitedDays of [DELAY_DAYS + 1, WAIT_DAYS]) {
    if (await runRound(world, season, phase, waitedDays)) break
    if (waitedDays === WAIT_DAYS) allowAlarms(world, UNMEASURED, 200)
  }
  restart?.()
}

const readCollected = async (world: World, seasons: readonly Season[]) =>
  sum((await readPayouts(world, seasons)).map(({ args }) => Number(args.assets)))

/** Less than a cent for each farmer stays with her group. */
async function isAnybodyOwed(world: World): Promise<boolean> {
  const sentCents = sum([...world.pawapay.payouts.values()].map(({ amount }) => Math.round(100 * Number(amount))))
  const payable = (await readCollected(world, world.seasons)) - (await readHeld(world))
  return payable / UNITS_PER_CENT - sentCents >= world.schedule.members.length
}

/** A trouble that strikes the first payout from its year on. */
function meetOnce({ schedule, struck }: World, kind: Trouble['kind'], year: number) {
  const found = schedule.troubles.find(one => one.kind === kind && one.year <= year && !struck.has(one))
  if (found) struck.add(found)
  return found
}

/** pawaPay forgets a payout that it rejects, so the committee finds it unpaid only after the run's last day for sending. */
const SEND_DAYS = 7

async function payPhones(world: World, year: number, phase: number, beganMs?: number): Promise<void> {
  const { network, pawapay, schedule, calendar, runRates } = world
  const parties = `--approver ${network.addressIn('manager')} --provider ${findSeller(world)}`
  for (let round = 1; await isAnybodyOwed(world); round++) {
    expect(round, 'rounds of orders for one payout').to.be.at.most(3)
    // She knows that a refused or held payment is still owed, and finds it on her list.
    if (round === 1 && beganMs && !isStranded(schedule, year)) await hear(world, 'officer', 'payments.order')
    else
      await waitUntil(world, "the officer's duty", async () =>
        expect((await listDuties(world, 'officer')).map(one => one.kind)).to.include('payments.order'),
      )
    if (isStranded(schedule, year)) return
    const isShort = meetOnce(world, 'todays-value', year)
    const rate = isShort ? FALLEN_RATE : findDayRate(schedule, calendar.today())
    const [before, file] = [await countLines(world), `orders-${world.typed.length}-${year}-${phase}-${round}.json`]
    const { orders } = await type(
      world,
      `${locate(world).book} fiat order ${parties} --template pawapay --rate ${rate}${isShort ? ' --todays-value' : ''} --out ${file}${before.returned > 0 ? ' --retry' : ''}`,
      'officer',
    )
    if (meetOnce(world, 'hostile-officer', year)) await approveAlone(world, file)
    const { covers } = pawapay.wallet
    const empty = meetOnce(world, 'empty-wallet', year)
    if (has(schedule, 'late-answers', 'reversed-answers')) allowAlarms(world, ['payments-unconfirmed'], 3)
    if (has(schedule, 'reversed-answers')) allowAlarms(world, ['payments-refused'], 3)
    if (empty) {
      allowAlarms(world, ['payments-refused'], 6 + SEND_DAYS)
      const last = pawapay.payouts.size + (empty.target % Math.min(10, orders))
      pawapay.wallet.covers = () => pawapay.payouts.size < last
    }
    await type(world, `${locate(world).book} fiat approve ${file} --yes`, 'manager')
    await strike(world, year, phase, 'payment')
    await waitUntil(
      world,
      'the provider to pay or refuse each line',
      async () => {
        const { opened, returned, claimed } = await countLines(world)
        expect(opened).to.be.above(before.opened)
        expect(pawapay.payouts.size + returned + claimed).to.be.at.least(opened)
      },
      3,
    )
    if (beganMs) world.payoutSeconds.push(Math.round((performance.now() - beganMs) / 1_000))
    if (empty) await hearAlarm(world, 'payments-refused', 'wallet')
    pawapay.wallet.covers = covers
    await confirmPayments(world, empty ? SEND_DAYS : 0)
    const { runs } = await countLines(world)
    while (runRates.length < runs) runRates.push(rate)
  }
}

const confirmPayments = (world: World, moreDays: number) =>
  waitUntil(
    world,
    'the committee to confirm each payment',
    async () => {
      stopAt(world, await findFinalityMs(world))
      const { opened, paid, returned } = await countLines(world)
      expect(paid + returned).to.equal(opened)
    },
    5 + moreDays,
  )

export async function closeSeason(world: World, season: Season): Promise<void> {
  const { network, schedule, seasons } = world
  const { reportDays } = network.read(`pool-${season.year}.json`).offers[0]
  const { farmersGot } = computeBooks(schedule, seasons)
  // A void pack or a closed committee moves the deadline by some days.
  const isMoved = [...world.struck].some(one => one.year === season.year && [...LIES, 'revision'].includes(one.kind))
  const isOpen = (await readCovers(world, season)).some(one => one.status === OPEN)
  const endAlarms = allowAlarms(world, ['premium-payouts-due'], 365)
  if (isOpen) await passTime(world, addDays(`${listPhaseDays(season.year, 2).at(-1)}`, reportDays + (isMoved ? 60 : 1)))
  await waitUntil(world, 'every cover to close', async () => {
    expect((await readCovers(world, season)).map(one => one.status)).not.to.include(OPEN)
    expect(await readCollected(world, seasons)).to.be.at.least(farmersGot)
  })
  await nameHeirs(world, season)
  await payPhones(world, season.year, 2)
  endAlarms()
}
