/** Compares the chain, the provider's log and the city's report with the checker. */
import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import { readBalance } from '../engine/events.ts'
import { run } from '../engine/people.ts'
import { comparePhones, PROVIDER_LOG } from '../engine/provider.ts'
import { waitUntil } from '../engine/time.ts'
import { has, sum, YEARS } from '../engine/troubles.ts'
import {
  BONDS,
  computeComplaint,
  computeFunds,
  computePhones,
  computeRound,
  computeTreasuries,
  DOLLAR,
  listSeasons,
  SAVINGS,
} from './checker.ts'
import { applyRail, findPlan } from './council.ts'
import { type City, RAILS } from './world.ts'

/** Each collection from a pool rounds off less than one base unit, and timing decides how many there are. */
const MAX_ROUNDING = 10

export const auditPhones = ({ network, schedule }: City, year: number): void =>
  comparePhones(network.file(PROVIDER_LOG), computePhones(schedule, year))

/** Each clerk applies once after the season, which collects the capital. */
export async function auditTreasuries(world: City, year: number): Promise<void> {
  const due = computeTreasuries(world.schedule, year)
  for (const rail of RAILS) await applyRail(world, rail)
  await waitUntil(world, "the rails' money", async () => {
    expect(await readBalance(world, findPlan(world).round), 'match and dividend').to.equal(due.nextRound)
    for (const rail of RAILS)
      expect(await readBalance(world, findPlan(world, rail).treasury), `the treasury of the ${rail}`).to.be.within(
        due[rail] - MAX_ROUNDING,
        due[rail],
      )
    const { CoverPools } = world.network.read('manifest.json').contracts
    expect(await readBalance(world, CoverPools), 'left in the pools').to.be.at.most(2 * MAX_ROUNDING)
  })
}

/** The renewal made the clerk fill up her bond, unless she had lost her key. */
export async function auditGrantsAndBonds(world: City): Promise<void> {
  const { network, schedule } = world
  const refilled = has(schedule, 'lost-clerk') ? 0 : computeComplaint(schedule).managerLoses
  const expected = {
    ...Object.fromEntries(computeRound(schedule).map(({ name, final }) => [name, final])),
    clerk: SAVINGS - BONDS.manager - refilled,
    governor: SAVINGS - BONDS.manager,
    deputy: 0,
    reviewer: 0,
  }
  for (const [who, units] of Object.entries(expected))
    expect(await readBalance(world, network.addressIn(who)), who).to.equal(units)
  expect(await readBalance(world, network.read('manifest.json').operatorBonds), "the operators' bonds").to.equal(
    4 * BONDS.operator,
  )
}

export async function auditReport(world: City): Promise<void> {
  const { network, schedule } = world
  await run(world, `report rails --from ${YEARS[0]}-01-01 --to ${world.calendar.today()} --out report`)
  const [header = [], city = []] = readFileSync(network.file('report/accounts.csv'), 'utf8')
    .split(/\r?\n/)
    .map(row => row.split(','))
  const seasons = listSeasons(schedule, YEARS[1])
  const total = (read: (season: (typeof seasons)[number]) => number) => sum(seasons.map(read))
  const { match, capital } = computeFunds(schedule)
  const expected = {
    treasury: computeTreasuries(schedule, YEARS[1]).city,
    rounds: total(one => match + one.dividend) - sum(computeRound(schedule).map(one => one.whole - one.final)),
    capital: total(() => capital),
    subsidy: total(one => one.subsidy),
    fees: total(one => one.fee),
    gross: total(one => one.payout),
    'ceded premium': total(one => one.layer.earned),
    ceded: total(one => one.layer.payout),
    net: total(one => one.payout - one.layer.payout),
    dividend: total(one => one.dividend),
  }
  for (const [column, units] of Object.entries(expected))
    expect(DOLLAR * Number(city[header.indexOf(column)]), `the report's ${column}`).to.be.closeTo(units, MAX_ROUNDING)
}
