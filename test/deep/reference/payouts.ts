/** A season after its sale. Services measure and pay, and two officers approve. */
import { expect } from 'chai'
import { expectOrdersPaid, passChallengeWindow, readAnchors, readCovers, readPayouts, waitUntil } from './chain.ts'
import { computeBooks, computePayout, judgePhase, sum, UNITS_PER_CENT, WAIT_DAYS } from './checker.ts'
import { strike } from './faults.ts'
import { type } from './sale.ts'
import { addDays, DELAY_DAYS, listPhaseDays, RATE } from './schedule.ts'
import type { Season, World } from './world.ts'

export async function measurePhase(world: World, season: Season, phase: number): Promise<void> {
  const { schedule } = world
  const { year } = season
  const end = addDays(`${listPhaseDays(year, phase).at(-1)}`, 1)
  const judge = (district: string, n: number) => judgePhase(schedule, district, year, n, world.today)
  for (const days of [DELAY_DAYS + 1, WAIT_DAYS]) {
    await world.moveTo(`${addDays(end, days)}`)
    await strike(world, year, 'evidence')
    const decided = schedule.districts.filter(({ name }) => judge(name, phase).hasIndex)
    await waitUntil(world, `the evidence that is due on ${world.today}`, async () => {
      const anchors = (await readAnchors(world)).filter(({ to }) => to === Date.parse(end) / 1_000)
      expect(new Set(anchors.map(one => one.feedId)).size).to.equal(decided.length)
    })
    await passChallengeWindow(world)
    await strike(world, year, 'settlement')
    const due = schedule.districts.map(({ name }) => {
      const phases = Array.from({ length: phase + 1 }, (_, n) => judge(name, n)).filter(one => one.hasIndex)
      return computePayout(
        schedule.members.filter(one => one.district === name),
        phases.map(one => one.lowest),
      )
    })
    await waitUntil(world, `the payouts that are due on ${world.today}`, async () => {
      await passChallengeWindow(world)
      expect(await readCollected(world, [season])).to.be.at.least(sum(due))
    })
    await payPhones(world, year)
    if (decided.length === schedule.districts.length) return
  }
}

const readCollected = async (world: World, seasons: readonly Season[]) =>
  sum((await readPayouts(world, seasons)).map(({ args }) => Number(args.assets)))

async function payPhones(world: World, year: number): Promise<void> {
  const { network, pawapay, schedule } = world
  const sentCents = -sum(pawapay.wallet.entries.map(({ cents }) => Math.min(cents, 0)))
  if ((await readCollected(world, world.seasons)) / UNITS_PER_CENT - sentCents < schedule.members.length) return
  const parties = `--approver ${network.addressIn('manager')} --provider ${network.addressIn('seller')}`
  const file = `orders-${world.today}.json`
  await type(world, year, `fiat order ${parties} --template pawapay --rate ${RATE} --out ${file}`, 'officer')
  await type(world, year, `fiat approve ${file} --yes`, 'manager')
  await strike(world, year, 'payment')
  await waitUntil(world, 'the committee to confirm each payment', async () => {
    await passChallengeWindow(world)
    await expectOrdersPaid(world)
  })
}

export async function closeSeason(world: World, season: Season): Promise<void> {
  const OPEN = 0
  const { network, schedule, seasons } = world
  const { reportDays } = network.read(`pool-${season.year}.json`).offers[0]
  await world.moveTo(addDays(`${listPhaseDays(season.year, 2).at(-1)}`, reportDays + 1))
  const { farmersGot } = computeBooks(
    schedule,
    seasons.map(one => one.premiums),
  )
  await waitUntil(world, 'every cover to close', async () => {
    expect((await readCovers(world, season)).map(one => one.status)).not.to.include(OPEN)
    expect(await readCollected(world, seasons)).to.be.at.least(farmersGot)
  })
  await payPhones(world, season.year)
}
