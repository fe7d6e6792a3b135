/** What the user does from January to mid-June 2027. The chain's clock only moves forward, so guide and city take turns. */
import { keccak256, toHex } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { askSeats, castBallots, insureCity, openRail, openRound, prepareCity, propose } from './city.ts'
import { interruptPayments, payFromSpreadsheet, sendSome } from './payments.ts'
import { paySowing, sellCovers } from './season.ts'
import type { User } from './user.ts'

const ARBITERS = [0, 1, 2, 3, 4, 5, 6, 7].map(n => `ARBITER${n}`)
/** The practice world has no wallets for them. */
const PEOPLE = ['CLERK', 'MAYOR', 'ENGINEER', 'INSURER', 'PORT', 'DYKE', 'PUMPS', 'VILLA', 'DIA', 'EVE', ...ARBITERS]

const keyOf = (name: string) => keccak256(toHex(`nexus practice ${name}`))
const addressOf = (name: string) => privateKeyToAddress(keyOf(name))

async function addPeople(user: User): Promise<void> {
  user.write('people.sh', PEOPLE.map(name => `export ${name}=${addressOf(name)} ${name}_KEY=${keyOf(name)}\n`).join(''))
  await user.type('. ./people.sh')
  for (const name of PEOPLE) await user.type(`faucet $${name}`)
}

async function govern(user: User): Promise<void> {
  await user.edit('network.json', () => ({ arbiters: { accounts: ARBITERS.map(addressOf), until: '2030-03-01' } }))
  await user.type('as ADMIN; nexus deploy apply --yes')
  for (const name of ARBITERS) await user.type(`as ${name}; nexus grievance arbiters join --yes`)
  await user.type('NEXT_POOL=$POOL') // the page guarantees the second season's pool
  await user.follow('09-*')
}

/** @returns the JSON of the bridge's sales, from just before the node stopped */
export async function reachMidSeason(user: User): Promise<string> {
  await user.follow('02-*')
  await user.follow('03-*', 'Invite your team')
  await user.follow('04-*', 'Open it for sale')
  await sellCovers(user)
  await user.type('weather dry') // before the city moves the clock
  await addPeople(user)
  await prepareCity(user)
  await govern(user)
  await openRail(user)
  await insureCity(user)
  await openRound(user)
  await payFromSpreadsheet(user)
  await paySowing(user)
  await user.type('nexus clock 2027-06-09')
  await user.type('nexus pool show $POOL --season', /6 ended, 6 measured/)
  await user.type('nexus clock +3d')
  await user.type('nexus pool show $POOL --season', /6 final.* 0 waiting for a keeper/s)
  await user.set('PAYOUT', /paid in (0x\w+)/, await user.type('nexus pool audit $POOL'))
  await castBallots(user)
  await sendSome(user)
  await user.type('nexus pool guarantee $FLOOD_POOL --as-calls > guarantee-flood.json')
  await askSeats(user, 'guarantee-flood.json', 'The city stands behind this pool', [0, 1])
  await propose(user, 'spend --to $ENGINEER --amount "100 nxUSD" --description "To inspect the gauge"')
  const sales = await user.type(
    'nexus fiat sales --bridge http://127.0.0.1:7412 --token-file node/payments/sales.token --json',
  )
  await interruptPayments(user)
  return sales
}
