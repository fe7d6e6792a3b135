/** The guide's first season, by commands, for the 50 farmers of two cooperatives. */
import { approve, changeNumber, decideUnpaid, ORDER, WRONG_NUMBERS } from './payments.ts'
import type { User } from './user.ts'

const sell = (name: string) =>
  `nexus fiat sell --list ${name}.csv --cooperative ${name} --cover $POOL --consent "signed forms"`

export async function sellCovers(user: User): Promise<void> {
  for (const { wrong, right } of Object.values(WRONG_NUMBERS)) await user.type(`sed -i s/${right}/${wrong}/ north.csv`)
  await user.type('cp north.csv north.csv.old; nexus clock 2027-02-01')
  await user.type(`${sell('north')} --dry-run`, /25 people to be asked/)
  for (const name of ['north', 'south']) await user.type(sell(name))
  await user.type('nexus fiat sales', /50 covered/)
}

/** @param count of the phases that have ended by that day, in all districts */
export async function settlePhases(user: User, day: string, count: number): Promise<void> {
  await user.type(`nexus clock ${day}`)
  await user.type('nexus pool show $POOL --season', new RegExp(`${count} ended, ${count} measured`))
  await user.type('nexus clock +3d')
  await user.type('nexus pool show $POOL --season', new RegExp(`${count} final.* 0 waiting for a keeper`, 's'))
}

/** One line of the run returns. Then the user backs up, and a farmer who was paid gets a new number. */
export async function paySowing(user: User): Promise<void> {
  await user.type(`${ORDER} --out sowing.json`)
  await approve(user, 'sowing')
  await decideUnpaid(user, WRONG_NUMBERS.corrected.wrong)
  await user.type('nexus fiat show', /33 payments confirmed.*1 payment given back/s)
  await user.type('nexus clock +3d')
  await user.type('nexus fiat show', /33 paid/)
  await user.type('nexus node backup --dir node --out backup-2027')
  await changeNumber(user, '254710000050', '254722000050')
}
