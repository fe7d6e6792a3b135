import { type Account, accounts, allArbiters } from './accounts.ts'

export interface Person {
  /** As docs and shells name the account. */
  name: string
  account: Account
  may: string
}

const numbered = (name: string, all: readonly Account[], may: string, first = 1): Person[] =>
  all.map((account, index) => ({ name: `${name}_${index + first}`, account, may }))

const [ana, ben, cem, dia] = accounts.people
const [wells, seed, roof] = accounts.projects
const resident = 'resident: donates in funding rounds'
const project = 'project: applies for funding'
/** The people of a practice round (docs/how-to/rounds.md), by the names of their variables. */
const rounds: readonly [name: string, account: Account | undefined, may: string][] = [
  ['CITY', accounts.city, 'opens funding rounds'],
  ['ATTESTER', accounts.attester, 'confirms who is a person'],
  ['REVIEWER', accounts.reviewer, 'accepts projects'],
  ['ANYONE', accounts.keeper, 'has no special powers'],
  ['WELLS', wells, project],
  ['SEED', seed, project],
  ['ROOF', roof, project],
  ['WELLS_BANK', accounts.pretenders[0], 'receives the money of WELLS'],
  ['ANA', ana, resident],
  ['BEN', ben, resident],
  ['CEM', cem, resident],
  ['DIA', dia, resident],
]
export const peopleOfRounds: readonly Person[] = rounds.flatMap(([name, account, may]) =>
  account ? [{ name, account, may }] : [],
)

/** Accounts with a part of their own on the local chain, and what each may do there. */
export const people: readonly Person[] = [
  { name: 'HOLDER', account: accounts.holders[0], may: 'buys covers, and receives their payouts' },
  { name: 'UNDERWRITER', account: accounts.underwriter, may: 'opens pools, and publishes what they insure' },
  { name: 'INVESTOR', account: accounts.depositors[0], may: 'puts money into pools' },
  ...numbered('SEAT', accounts.seats, 'votes for one of the six seats', 0),
  ...numbered('ARBITER', allArbiters, 'decides complaints, once accredited and listed'),
  ...numbered('OPERATOR', accounts.operators, 'signs evidence'),
  { name: 'OFFICER', account: accounts.officer, may: 'signs payments to people by bank or phone' },
  { name: 'MANAGER', account: accounts.manager, may: 'approves these payments' },
  { name: 'PROVIDER', account: accounts.providers.bank, may: 'makes them by bank' },
  ...peopleOfRounds,
]

/** Who pays people, as their receipts name them. */
export const payerNames: Readonly<Record<string, string>> = {
  [accounts.manager.address]: 'Example Relief Fund',
  [accounts.providers.bank.address]: 'Example Bank',
  [accounts.providers.phones.address]: 'Example Mobile Money',
}
