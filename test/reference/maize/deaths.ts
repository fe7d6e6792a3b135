/** Some farmers die after the sale. Their money stays owed until heirs are named, at the end of the season. */
import { expect } from 'chai'
import { type } from '../engine/people.ts'
import { sum } from '../engine/troubles.ts'
import { meet } from '../engine/world.ts'
import { listCoverIds, readPayouts } from './chain.ts'
import { sumInsured } from './checker.ts'
import { locate } from './generations.ts'
import { findPhone, listDying, listLiving } from './schedule.ts'
import type { Season, World } from './world.ts'

export async function recordDeaths(world: World, { year }: Season): Promise<void> {
  if (!meet(world, 'death')) return
  world.withoutHeir = listDying(world.schedule, year)
  for (const { id, cooperative } of world.withoutHeir)
    await type(
      world,
      `${locate(world).book} fiat import --id ${id} --cooperative ${cooperative} --died ${world.calendar.today()} --by officer`,
    )
}

export async function nameHeirs(world: World, { year }: Season): Promise<void> {
  const { network, schedule, withoutHeir } = world
  if (withoutHeir.length === 0) return
  for (const member of withoutHeir) {
    const heir = `--heir "Wanjiru Kamau" --phone +${findPhone(schedule, member, year, 'payment')}`
    await type(
      world,
      `${locate(world).book} fiat import --id ${member.id} --cooperative ${member.cooperative} ${heir} --template pawapay --consent forms --by officer`,
    )
  }
  await type(
    world,
    `${locate(world).book} fiat approve --payees --initiator ${network.addressIn('officer')} --yes`,
    'manager',
  )
  world.withoutHeir = []
}

/** The part of this season's payouts that waits for heirs, in base units. */
export async function readHeld(world: World): Promise<number> {
  const season = world.seasons.at(-1) ?? expect.fail('no season')
  const payouts = await readPayouts(world, [season])
  return sum(
    world.withoutHeir.map(member => {
      const id = listCoverIds(season)[[...season.premiums.keys()].indexOf(member.district)]
      const paid = sum(payouts.map(({ args }) => (args.id === id ? Number(args.assets) : 0)))
      const insured = listLiving(world.schedule, season.year).filter(one => one.district === member.district)
      return (paid * sumInsured([member])) / sumInsured(insured)
    }),
  )
}
