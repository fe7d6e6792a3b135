/** The guide's first season for the 50 farmers of two cooperatives. */
import { approve, changeNumber, decideUnpaid, ORDER, WRONG_NUMBERS } from './payments.ts'
import type { User } from './user.ts'

const SELL_NORTH = 'nexus fiat sell --list north.csv --cooperative north --cover $POOL --consent "signed forms"'

/** The southern list, with a wrong number, a wrong place, a remark and a copied row. The officer's changes make it `south.csv` again. */
async function sellOnDesk(user: User): Promise<void> {
  await user.once('write the southern list', () => {
    const [header, ...rows] = user.read('south.csv').trim().split('\n')
    const typed = [`${header},Remarks`, ...[...rows, rows.at(-1)].map(row => `${row},`), '']
      .join('\n')
      .replace('+254710000350', '071000035')
      .replace('District 03', 'Distrct 3')
      .replace(/Member 8,.*/, '$&met at the market')
    user.write('south-typed.csv', typed)
  })
  await user.perform(
    'sell',
    `1. Olive opens **Sell**, chooses \`south-typed.csv\` under **List of members**, enters \`south\` under **Cooperative** and \`signed forms\` under **Consent**, and presses **Check the list**.
2. Olive chooses \`among 3\` under **Offer**, and presses **Continue**.
3. Olive enters \`0710000350\` under **Phone in row 3** and \`District 03\` under **Place in row 4**, ticks **It is right: release row 5** and **Leave out row 27**, and presses **Save and check again**.
4. Olive presses **Sell to 25 people**.`,
  )
}

export async function sellCovers(user: User): Promise<void> {
  for (const { wrong, right } of Object.values(WRONG_NUMBERS)) await user.type(`sed -i s/${right}/${wrong}/ north.csv`)
  await user.type('cp north.csv north.csv.old; nexus clock 2027-02-01')
  await user.type(`${SELL_NORTH} --dry-run`, /25 people to be asked/)
  await user.type(SELL_NORTH)
  await sellOnDesk(user)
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
