/** A season until its sale ends: the price, the capital, the subsidy and the farmers. */
import { randomUUID } from 'node:crypto'
import { facilitiesAbi } from '@nexus/chain/abi/Facilities'
import { expect } from 'chai'
import { COOPERATIVES, formatMembers, type Member } from '../../../examples/maize/invent.ts'
import { configure, controlNode } from '../../more/support/installed-network.ts'
import { readCovers, waitUntil } from './chain.ts'
import { computeCapital, sumInsured } from './checker.ts'
import { findTrouble, strike } from './faults.ts'
import { COUPON_PERCENT, findPhone, pick, RATE } from './schedule.ts'
import { USSD_SECRET, usdc, withCalendar } from './set-up.ts'
import type { Season, World } from './world.ts'

/** Runs a command. An unsure person runs it again, which may be refused. */
export async function type(world: World, year: number, line: string, who?: string) {
  const result = await world.network.json(line, who)
  if (findTrouble(world, 'commands-repeated', year)) await world.network.attempt(line, who)
  return result
}

export async function priceSeason(world: World, year: number): Promise<void> {
  const { nexus, addressIn } = world.network
  if (world.seasons.length === 0) {
    const parties = `--manager ${addressIn('admin')} --complaint-bond "100 USDC" --sponsor ${addressIn('donor')}=50`
    await nexus(
      `cover pool maize.json --year ${year} --asset USDC ${parties} --starts-at ${year}-02-01T00:00:00Z --out pool-${year}.json`,
    )
    return
  }
  await world.moveTo(`${year}-01-05`)
  const printed = await nexus(
    `cover renew pool-${year - 1}.json --mirror ${world.mirror}`,
    undefined,
    withCalendar(world),
  )
  expect(printed).to.include(`history to ${year - 1}`)
}

export async function openSeason(world: World, year: number): Promise<void> {
  const { network, schedule, seasons } = world
  const send = async (line: string, who: string) => (await type(world, year, `${line} --yes`, who)).effects
  const insured = sumInsured(schedule.members)
  const { poolId } = await send(`pool create pool-${year}.json --source open-meteo=${world.mirror}`, 'admin')
  const after = seasons[0] ? `--after ${seasons[0].facility}` : ''
  const { facility } = await send(
    `pool facility ${poolId} --cap ${usdc(4 * insured)} --senior-per-junior 2 --coupon ${COUPON_PERCENT} ${after}`,
    'admin',
  )
  const budget = usdc(Math.floor(insured / schedule.districts.length))
  await send(`pool sponsor ${poolId} --amount ${budget} --seller ${network.addressIn('seller')}`, 'donor')
  const offers: { document: { place: { name: string } }; premiumPercent: number }[] = network.read(
    `pool-${year}.json`,
  ).offers
  const premiums = new Map(offers.map(one => [one.document.place.name, Math.round(one.premiumPercent * 10_000)]))
  seasons.push({ year, poolId, facility, premiums })
}

export async function raiseCapital(world: World, { year, facility }: Season): Promise<void> {
  const { network, schedule } = world
  if (world.seasons.length === 1) {
    for (const [layer, units] of Object.entries(computeCapital(schedule)))
      await network.nexus(`pool deposit ${facility} --amount ${usdc(units)} --layer ${layer} --roll --yes`, layer)
    return
  }
  await world.moveTo(`${year}-01-20`)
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

export async function openSale(world: World, { year }: Season): Promise<void> {
  const { network, seasons } = world
  await network.stopProcess('node')
  await world.moveTo(`${year}-02-01`)
  const offers = seasons.map(({ poolId }) => ({ pool: poolId, rate: `${RATE}` }))
  configure(network, 'node/payments/bridge.json', { premiums: { offers } })
  if (!network.read('node/node.json').roles.payments)
    await network.nexus('node add payments --config node/payments/bridge.json')
  await controlNode(network).start()
}

/** She answers each screen as it comes. */
async function buyByUssd({ bridge }: World, { phone, district, sumInsured }: Member): Promise<void> {
  const session = { sessionId: randomUUID(), phoneNumber: `+${phone}` }
  const answers: string[] = []
  for (;;) {
    const body = new URLSearchParams({ ...session, text: answers.join('*') })
    const screen = await (await fetch(`${bridge}/ussd/${USSD_SECRET}`, { method: 'POST', body })).text()
    if (!screen.startsWith('CON') || answers.length > 30)
      return void expect(screen).to.include('Enter your mobile money PIN')
    const [, choice] = new RegExp(`^(\\d+) (Buy cover|.*${district}.*|Continue|Pay)$`, 'm').exec(screen) ?? []
    answers.push(choice ?? (screen.includes('Sum to insure') ? `${sumInsured}` : '99'))
  }
}

const buysByUssd = ({ id }: Member) => id % 10 === 0

async function register(world: World, year: number, members: readonly Member[]): Promise<void> {
  for (const [name, own] of Map.groupBy(members, one => one.cooperative)) {
    world.network.write('members.csv', formatMembers(own))
    await type(
      world,
      year,
      `fiat import members.csv --cooperative ${name} --template pawapay --consent forms --by officer`,
    )
  }
}

export async function sellCovers(world: World, season: Season): Promise<void> {
  const { network, schedule } = world
  const { year } = season
  const members = schedule.members.map(one => ({ ...one, phone: findPhone(schedule, one, year, 'sale') }))
  await register(world, year, members.filter(buysByUssd))
  for (const member of members.filter(buysByUssd)) await buyByUssd(world, member)
  for (const name of COOPERATIVES) {
    const listed = members.filter(one => one.cooperative === name && !buysByUssd(one))
    const line = `fiat sell --list ${name}.csv --cooperative ${name} --consent forms --by officer --bridge ${world.bridge} --token-file sales.token`
    if (findTrouble(world, 'list-corrected', year)) {
      const [short, misplaced] = [pick(listed, 1), pick(listed, 2)]
      const wrong = [
        { ...short, phone: short.phone.slice(0, -2) },
        { ...misplaced, district: 'Distrct' },
      ]
      network.write(`${name}.csv`, formatMembers([...listed.slice(3).toReversed(), ...wrong]))
      await network.attempt(line)
    }
    network.write(`${name}.csv`, formatMembers(listed))
    await type(world, year, line)
  }
  await strike(world, year, 'sale')
  const expected = [...season.premiums.keys()].map(name => sumInsured(members.filter(one => one.district === name)))
  await waitUntil(world, 'every farmer to be insured', async () =>
    expect((await readCovers(world, season)).map(one => Number(one.soldAssets))).to.deep.equal(expected),
  )
  const later = schedule.members.map(one => ({ ...one, phone: findPhone(schedule, one, year, 'payment') }))
  await register(
    world,
    year,
    later.filter((one, n) => one.phone !== members[n]?.phone),
  )
}
