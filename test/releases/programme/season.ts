/** The guide's first season, by commands: a ledger with logins takes no approval by name, which later steps give. */
import { mergeSettings } from '@nexus/deploy/apply/overlay'
import type { User } from './user.ts'

const BRIDGE = '--bridge http://127.0.0.1:7412 --token-file node/payments/sales.token'
const sell = (name: string) =>
  `nexus fiat sell --list ${name}.csv --cooperative ${name} --consent "signed forms" ${BRIDGE}`

export async function sellCovers(user: User): Promise<void> {
  const pool = (await user.type('echo $POOL')).trim()
  await user.edit('network.json', file => mergeSettings(file, { payments: { premiums: { offers: [{ pool }] } } }))
  await user.type('as ADMIN; nexus deploy apply --yes; nexus clock 2027-02-01')
  await user.type(`${sell('north')} --dry-run`, /25 people to be asked/)
  for (const name of ['north', 'south']) await user.type(sell(name))
  await user.type(`nexus fiat sales ${BRIDGE}`, /50 covered/)
}

/** Then the user backs up, and a farmer gets a new number. */
export async function paySowing(user: User): Promise<void> {
  await user.type('nexus clock 2027-04-29')
  await user.type('nexus pool show $POOL --season', /3 ended, 3 measured/)
  await user.type('nexus clock +3d')
  await user.type('nexus pool show $POOL --season', /3 final.* 0 waiting for a keeper/s)
  await user.type(
    'as OFFICER; nexus fiat order --approver $MANAGER --provider $SELLER --template pawapay --rate 129 --out sowing.json',
  )
  await user.type('as MANAGER; nexus fiat approve sowing.json --yes')
  await user.type('nexus fiat show', /34 sent/)
  await user.type('nexus clock +1d; nexus fiat show', /34 paid/)
  await user.type('nexus node backup --dir node --out backup-2027')
  await user.type('sed -i.old s/254710000050/254722000050/ north.csv')
  await user.type(
    'nexus fiat import north.csv --cooperative north --template pawapay --consent "signed forms" --by officer',
  )
}
