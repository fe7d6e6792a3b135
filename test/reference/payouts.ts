/** A season after its sale. Services measure and pay, and two officers approve. */
import { expect } from 'chai'
import { findSeller, passChallengeWindow, readAnchors, readCovers, readPayouts, waitUntil } from './chain.ts'
import { computeBooks, computePayout, judgePhase, sum, sumInsured, UNITS_PER_CENT, WAIT_DAYS } from './checker.ts'
import { nameHeirs, readHeld } from './deaths.ts'
import { strike } from './faults.ts'
import { decidePayments, followSource, punishLiars, stopOperator, voidRevised } from './incidents.ts'
import { hearAlarm, meet, readStatus, type } from './people.ts'
import { countLines } from './runs.ts'
import { addDays, DELAY_DAYS, findDayRate, listLiving, listPhaseDays, pick, type Trouble } from './schedule.ts'
import { MINUTE_MS } from './time.ts'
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
  waitUntil(world, `the evidence of the phase that ends on ${end}`, async () => {
    const anchors = (await readAnchors(world, Date.parse(end) / 1_000)).filter(one => one.state !== 'void')
    expect(world.miner.quietMs()).to.be.above(1_000)
    expect(new Set(anchors.map(one => one.feedId)).size).to.be.at.least(count)
  })

/** From the day on which evidence is due until the phones have their money. @returns whether every district has its index */
async function runRound(world: World, season: Season, phase: number, waitedDays: number): Promise<boolean> {
  const { schedule, calendar, source } = world
  const { year } = season
  const days = listPhaseDays(year, phase)
  const end = addDays(`${days.at(-1)}`, 1)
  const [lie, move, revision, lateRevision] = (['lie', 'source-moves', 'revision', 'late-revision'] as const).map(
    kind => (waitedDays < WAIT_DAYS ? meet(world, kind, phase) : undefined),
  )
  if (lie) world.mirror.liesAbout = `${pick(schedule.districts, lie.target).name} ${days[20]}`
  if (move) world.mirror.isGone = true
  await calendar.moveTo(addDays(end, waitedDays))
  const beganMs = performance.now()
  if (move) await followSource(world)
  await strike(world, year, phase, 'evidence')
  const districts = judgeDistricts(world, year, phase)
  const count = districts.filter(one => one.needsEvidence).length
  await awaitEvidence(world, end, count)
  if (revision) {
    source.isRevised = true
    await voidRevised(world)
  }
  if (lie) await punishLiars(world)
  await awaitEvidence(world, end, count)
  await passChallengeWindow(world)
  if (lateRevision) source.isRevised = true
  await strike(world, year, phase, 'settlement')
  await waitUntil(world, `the payouts of the phase that ends on ${end}`, async () => {
    await passChallengeWindow(world)
    expect(await readCollected(world, [season])).to.be.at.least(sum(districts.map(one => one.due)))
  })
  await payPhones(world, year, phase, beganMs)
  return districts.every(one => one.hasIndex)
}

export async function measurePhase(world: World, season: Season, phase: number): Promise<void> {
  const restart = meet(world, 'operator-down', phase) && stopOperator(world)
  if (!(await runRound(world, season, phase, DELAY_DAYS + 1))) await runRound(world, season, phase, WAIT_DAYS)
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

async function payPhones(world: World, year: number, phase: number, beganMs?: number): Promise<void> {
  const { network, pawapay, schedule, calendar, runRates } = world
  const parties = `--approver ${network.addressIn('manager')} --provider ${findSeller(world)}`
  for (let round = 1; await isAnybodyOwed(world); round++) {
    expect(round, 'rounds of orders for one payout').to.be.at.most(3)
    await world.calendar.skip(8 * MINUTE_MS)
    await hearAlarm(world, 'premium-payouts-due', 'nexus fiat order')
    const isShort = meetOnce(world, 'todays-value', year)
    const rate = isShort ? FALLEN_RATE : findDayRate(schedule, calendar.today())
    const [before, file] = [await countLines(world), `orders-${world.typed.length}-${year}-${phase}-${round}.json`]
    const { orders } = await type(
      world,
      `fiat order ${parties} --template pawapay --rate ${rate}${isShort ? ' --todays-value' : ''} --out ${file}${before.returned > 0 ? ' --retry' : ''}`,
      'officer',
    )
    const { covers } = pawapay.wallet
    const empty = meetOnce(world, 'empty-wallet', year)
    if (empty) {
      const last = pawapay.payouts.size + (empty.target % Math.min(10, orders))
      pawapay.wallet.covers = () => pawapay.payouts.size < last
    }
    await type(world, `fiat approve ${file} --yes`, 'manager')
    await strike(world, year, phase, 'payment')
    await waitUntil(world, 'the provider to pay or refuse each line', async () => {
      const { opened, returned } = await countLines(world)
      expect(opened).to.be.above(before.opened)
      expect(pawapay.payouts.size + returned).to.be.at.least(opened)
    })
    if (beganMs) world.payoutSeconds.push(Math.round((performance.now() - beganMs) / 1_000))
    if (empty) await hearAlarm(world, 'payments-refused', 'wallet')
    pawapay.wallet.covers = covers
    await confirmPayments(world)
    const { runs } = await countLines(world)
    while (runRates.length < runs) runRates.push(rate)
  }
}

const confirmPayments = (world: World) =>
  waitUntil(world, 'the committee to confirm each payment', async () => {
    if (world.miner.quietMs() > 1_500) await passChallengeWindow(world)
    const alarm = (await readStatus(world)).alarms.find(({ code }) => code === 'payments-unconfirmed')
    if (alarm) decidePayments(world, alarm)
    const { opened, paid, returned } = await countLines(world)
    expect(paid + returned).to.equal(opened)
  })

export async function closeSeason(world: World, season: Season): Promise<void> {
  const { network, schedule, seasons } = world
  const { reportDays } = network.read(`pool-${season.year}.json`).offers[0]
  const { farmersGot } = computeBooks(schedule, seasons)
  // A void pack or a closed committee moves the deadline by some days.
  const isMoved = [...world.struck].some(one => one.year === season.year && ['lie', 'revision'].includes(one.kind))
  const isOpen = (await readCovers(world, season)).some(one => one.status === OPEN)
  if (isOpen)
    await world.calendar.moveTo(addDays(`${listPhaseDays(season.year, 2).at(-1)}`, reportDays + (isMoved ? 30 : 1)))
  await waitUntil(world, 'every cover to close', async () => {
    expect((await readCovers(world, season)).map(one => one.status)).not.to.include(OPEN)
    expect(await readCollected(world, seasons)).to.be.at.least(farmersGot)
  })
  await nameHeirs(world, season)
  await payPhones(world, season.year, 2)
}
