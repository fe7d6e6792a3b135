/** A season until its sale ends: the price, the capital, the subsidy and the farmers. */

import { readFileSync } from 'node:fs'
import { facilitiesAbi } from '@nexus/chain/abi/Facilities'
import { expect } from 'chai'
import { COOPERATIVES, formatMembers, type Member } from '../../../examples/maize/invent.ts'
import { DAY_MS, MINUTE_MS } from '../engine/calendar.ts'
import { readBalance } from '../engine/events.ts'
import { strike } from '../engine/faults.ts'
import { applyNetwork, usdc } from '../engine/network.ts'
import { attempt, run, type } from '../engine/people.ts'
import { passTime, stopAt, waitUntil } from '../engine/time.ts'
import { pick, sum } from '../engine/troubles.ts'
import { meet } from '../engine/world.ts'
import { readCovers } from './chain.ts'
import { sumInsured } from './checker.ts'
import { findSeller, locate } from './generations.ts'
import { pullBrake } from './governance.ts'
import { COUPON_PERCENT, findPhone, findTopUp, listDying, listLiving } from './schedule.ts'
import { buyByUssd } from './ussd.ts'
import type { Season, World } from './world.ts'

const findTokenFile = (world: World) => `${locate(world).services}payments/sales.token`
const readSecret = ({ network }: World, name: string) => readFileSync(network.file(name), 'utf8').trim()

async function askBridge(world: World, path: string): Promise<string> {
  const headers = { authorization: `Bearer ${readSecret(world, findTokenFile(world))}` }
  return (await fetch(locate(world).bridge + path, { headers })).text()
}

export async function priceSeason(world: World, year: number): Promise<void> {
  const { addressIn } = world.network
  if (world.seasons.length === 0) {
    const parties = `--manager ${addressIn('admin')} --complaint-bond "100 USDC" --sponsor ${addressIn('donor')}=50`
    await run(
      world,
      `cover pool maize.json --year ${year} --asset USDC ${parties} --starts-at ${year}-02-01T00:00:00Z --out pool-${year}.json`,
    )
    return
  }
  await passTime(world, `${year}-01-05`)
  const printed = await run(world, `cover renew pool-${year - 1}.json --mirror ${world.mirror.url}`)
  expect(printed).to.include(`history to ${year - 1}`)
}

export async function openSeason(world: World, year: number): Promise<void> {
  const { network, schedule, seasons } = world
  const send = async (line: string, who: string) => (await type(world, `${line} --yes`, who)).effects
  const insured = sumInsured(schedule.members)
  const { poolId } = await send(`pool create pool-${year}.json --source open-meteo=${world.mirror.url}`, 'admin')
  const generation = world.ports.length
  const after = seasons[0]?.generation === generation ? `--after ${seasons[0].facility}` : ''
  const { facility } = await send(
    `pool facility ${poolId} --cap "${usdc(4 * insured)}" --senior-per-junior 2 --coupon ${COUPON_PERCENT} ${after}`,
    'admin',
  )
  const budget = usdc(Math.floor(insured / schedule.districts.length))
  await send(`pool sponsor ${poolId} --amount "${budget}" --seller ${findSeller(world)}`, 'donor')
  const offers: { document: { place: { name: string } }; premiumPercent: number }[] = network.read(
    `pool-${year}.json`,
  ).offers
  const premiums = new Map(offers.map(one => [one.document.place.name, Math.round(one.premiumPercent * 10_000)]))
  seasons.push({ year, generation, poolId, facility, premiums })
}

export async function raiseCapital(world: World, { year, generation, facility }: Season): Promise<void> {
  const { network, seasons } = world
  const last = seasons.at(-2)
  // No standing order leads to other contracts.
  if (last?.generation !== generation) {
    for (const layer of ['junior', 'senior']) {
      if (last) await run(world, `pool collect ${last.facility} --yes`, layer)
      const units = await readBalance(world, network.addressIn(layer))
      await run(world, `pool deposit ${facility} --amount "${usdc(units)}" --layer ${layer} --roll --yes`, layer)
    }
    return
  }
  await passTime(world, `${year}-01-20`)
  const facilities = { address: network.read('manifest.json').contracts.Facilities, abi: facilitiesAbi } as const
  await waitUntil(world, 'the keeper to roll both layers', async () => {
    const [, state] = await network.chain.client.readContract({
      ...facilities,
      functionName: 'getFacility',
      args: [facility],
    })
    expect(Number(state.seniorAssets)).to.be.above(0)
  })
}

export async function openSale(world: World, { year, poolId }: Season): Promise<void> {
  await passTime(world, `${year}-02-01`)
  await applyNetwork(world, { payments: { premiums: { offers: [{ pool: poolId }] } } })
  await waitUntil(world, 'the bridge to offer the pool', async () =>
    expect(await askBridge(world, '/sales/offers')).to.include(poolId.slice(0, -4)),
  )
  // Only the full size would exhaust the budget that the pools of strangers share.
  expect(world.network.read(`${locate(world).services}keeper/keeper.json`).gas.pools).to.have.property(poolId)
  // Enough for a total loss, and its fees.
  await world.pawapay.plant({ type: 'top-up', amount: `${2 * sum(world.schedule.members.map(one => one.sumInsured))}` })
}

const buysByUssd = ({ id }: Member) => id % (id < 100 ? 10 : 200) === 0

async function register(world: World, members: readonly Member[]): Promise<void> {
  for (const [name, own] of Map.groupBy(members, one => one.cooperative)) {
    world.network.write('members.csv', formatMembers(own))
    await type(
      world,
      `${locate(world).book} fiat import members.csv --cooperative ${name} --template pawapay --consent forms --by officer`,
    )
  }
}

const describeSale = (world: World, name: string) =>
  `${locate(world).book} fiat sell --list ${name}.csv --cooperative ${name} --consent forms --by officer --bridge ${locate(world).bridge} --token-file ${findTokenFile(world)}`

/** An outage can end a sale with a refund. The officer then asks those farmers again. */
async function retrySales(world: World, members: readonly Member[]): Promise<void> {
  for (const [name, own] of Map.groupBy(members, one => one.cooperative)) {
    world.network.write(`${name}.csv`, formatMembers(own))
    await attempt(world, `${describeSale(world, name)} --retry`)
  }
}

const listBuyers = ({ schedule }: World, year: number): Member[] =>
  listLiving(schedule, year).map(one => ({ ...one, phone: findPhone(schedule, one, year, 'sale') }))

/** @param members each with the sum that she must have */
async function awaitCovers(world: World, season: Season, members: readonly Member[]): Promise<void> {
  const expected = [...season.premiums.keys()].map(name => sumInsured(members.filter(one => one.district === name)))
  const readSold = async () => (await readCovers(world, season)).map(one => Number(one.soldAssets))
  const batchAtMs = world.calendar.nowMs() + DAY_MS + 10 * MINUTE_MS
  await waitUntil(
    world,
    'every farmer to be insured',
    async () => {
      const { sales } = JSON.parse(await askBridge(world, '/sales/summary'))
      // Those who dialled wait for the day's batch.
      if (sales.paid > 0) stopAt(world, batchAtMs)
      for (const state of ['new', 'asked', 'paid', 'buying', 'refunding'])
        expect(sales[state], JSON.stringify(sales)).to.equal(0)
      const sold = sum(await readSold())
      if (sold < sum(expected) && world.struck.size > 0) await retrySales(world, members)
      expect(sold, JSON.stringify(sales)).to.be.at.least(sum(expected))
    },
    5,
  )
  expect(await readSold()).to.deep.equal(expected)
}

export async function sellCovers(world: World, season: Season): Promise<void> {
  const { network, schedule } = world
  const { year } = season
  const members = listBuyers(world, year).map(one => ({
    ...one,
    sumInsured: one.sumInsured - findTopUp(schedule, one, year),
  }))
  // Last year's lists still have the dead, who must not be asked to pay.
  await retrySales(world, listDying(schedule, year - 1))
  await register(world, members.filter(buysByUssd))
  for (const member of members.filter(buysByUssd)) await buyByUssd(world, season, member, member.sumInsured)
  if (meet(world, 'brake')) await pullBrake(world, season)
  for (const name of COOPERATIVES) {
    const listed = members.filter(one => one.cooperative === name && !buysByUssd(one))
    const line = describeSale(world, name)
    if (meet(world, 'list-corrected')) {
      const [short, misplaced] = [pick(listed, 1), pick(listed, 2)]
      const wrong = [
        { ...short, phone: short.phone.slice(0, -2) },
        { ...misplaced, district: 'Distrct' },
      ]
      network.write(`${name}.csv`, formatMembers([...listed.slice(3).toReversed(), ...wrong]))
      await attempt(world, line)
    }
    network.write(`${name}.csv`, formatMembers(listed))
    await type(world, line)
  }
  await strike(world, year, 2, 'sale')
  await awaitCovers(world, season, members)
}

/** Some farmers dial again. For the others, the cooperatives send their whole lists again, with the higher sums. */
export async function topUpCovers(world: World, season: Season): Promise<void> {
  if (!meet(world, 'top-up')) return
  const members = listBuyers(world, season.year)
  for (const member of members.filter(buysByUssd))
    await buyByUssd(world, season, member, findTopUp(world.schedule, member, season.year))
  for (const [name, own] of Map.groupBy(members, one => one.cooperative)) {
    world.network.write(`${name}.csv`, formatMembers(own))
    await type(world, describeSale(world, name))
  }
  await awaitCovers(world, season, members)
}

export async function changeNumbers(world: World, { year }: Season): Promise<void> {
  if (!meet(world, 'number-changed')) return
  const { schedule } = world
  const dying = listDying(schedule, year)
  const changed = listLiving(schedule, year).flatMap(one => {
    const phone = findPhone(schedule, one, year, 'payment')
    return phone === one.phone || dying.includes(one) ? [] : { ...one, phone }
  })
  await register(world, changed)
}
