/** The people, files and weather of `--story city`. All are invented. */
import { amountArgument } from '@nexus/actions/asset'
import { RAIL_FILE_VERSION } from '@nexus/actions/rail-features'
import { csvText } from '@nexus/kit/csv'
import { DAY } from '@nexus/kit/time'
import { type Address, keccak256, stringToHex } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { formatDay, parseDay } from '../../../../../oracles/shared/calendar.ts'
import { type Account, accounts } from '../accounts.ts'
import { USD } from '../scenario.ts'
import { ASSET } from '../suite.ts'

function nth(all: readonly Account[], index: number): Account {
  const account = all[index]
  if (!account) throw new Error(`there is no account ${index}`)
  return account
}

/** By their names in the log of commands. */
export const cast = {
  CLERK: accounts.holders[0],
  MAYOR: accounts.holders[1],
  ENGINEER: accounts.holders[2],
  PORT: accounts.holders[3],
  INSURER: accounts.underwriter,
  AUTHOR: accounts.governor,
  ANA: nth(accounts.people, 0),
  BEN: nth(accounts.people, 1),
  CEM: nth(accounts.people, 2),
  DIA: nth(accounts.people, 3),
  DYKE: nth(accounts.projects, 0),
  PUMPS: nth(accounts.projects, 1),
  VILLA: nth(accounts.projects, 2),
}

/** As commands take and print an amount. */
export const money = (assets: bigint): string => amountArgument(assets, { symbol: ASSET, decimals: 6 })

export const YEARS = { first: 2027, flood: 2028 }
export const FEE_PERCENT = 5
/** The rail's part of each household's premium. */
export const SUBSIDY_PERCENT = 40
/** The city's only payment into the treasury. */
export const GRANT_ASSETS = 4_000n * USD
/** Set aside each year. What is not used comes back. */
export const SUBSIDY_ASSETS = 2_000n * USD
export const PORT_SUM_ASSETS = 400_000n * USD
export const CAPITAL_ASSETS = 500_000n * USD
export const COMPLAINT_BOND_ASSETS = 500n * USD

export const CHARTER = 'This rail insures the households of Delta City against floods, and funds its flood defences.\n'

export const railFile = {
  version: RAIL_FILE_VERSION,
  name: 'Delta City',
  metadataURI: 'https://delta.example/dao.json',
  charter: 'charter.md',
  founders: [cast.CLERK.address, cast.MAYOR.address, cast.ENGINEER.address],
  reason: 'Appointed by the city council',
  budget: { amount: `5000 ${ASSET}`, periodDays: 365 },
  premiumFeePercent: FEE_PERCENT,
  timelockDelaySeconds: DAY,
  voting: {
    delaySeconds: 3_600,
    periodSeconds: 3 * DAY,
    lateQuorumSeconds: DAY,
    quorumPercent: 50,
    superQuorumPercent: 60,
    proposalThreshold: '1',
  },
}

/** Name of the gauge's dataset, which is that of its file. */
export const DATASET = 'river'
const SEASON = { from: '07-01', to: '09-30' }
const FIRST_RECORDED_YEAR = 2007
/** In centimetres. Other years stay below 4 m. */
const PEAKS: Readonly<Record<number, number>> = { 2010: 440, 2016: 510, 2022: 420, [YEARS.flood]: 480 }
/** Counted from the first day of the season. */
const PEAK_DAY = 45

export const design = {
  name: 'Delta City floods',
  station: `${DATASET}.csv`,
  index: 'river-level',
  season: `${SEASON.from}..${SEASON.to}`,
  pays: '4 m: 0 %, 5 m: 100 %',
  limit: '1000 USD',
  uncertainty: { value: '0.02 m', source: 'certificate of the gauge' },
  loadings: { capital: '1.5 % of limit', rail: `${FEE_PERCENT} % of premium` },
}

/** The gauge's rows of one season: the river rises to its peak in mid-August, and falls again. */
export function seasonRows(year: number): string {
  const [first = 0, last = 0] = [SEASON.from, SEASON.to].map(day => parseDay(`${year}-${day}`) ?? 0)
  const peak = PEAKS[year] ?? 300 + ((year * 37) % 90)
  return Array.from({ length: last - first + 1 }, (_, day) => {
    const centimetres = peak - 4 * Math.abs(day - PEAK_DAY)
    return `${formatDay(first + day)},${(centimetres / 100).toFixed(2)}\n`
  }).join('')
}

/** The gauge's file before the story begins. */
export function riverHistory(): string {
  const years = Array.from({ length: YEARS.first - FIRST_RECORDED_YEAR }, (_, n) => FIRST_RECORDED_YEAR + n)
  return `date,level (m)\n${years.map(seasonRows).join('')}`
}

/** The residents, and the credits that they give to the dyke (project 0) and the pumps (1). */
export const donors = [
  { name: 'Ana', account: cast.ANA, choices: ['0=1'] },
  { name: 'Ben', account: cast.BEN, choices: ['0=1'] },
  { name: 'Cem', account: cast.CEM, choices: ['0=1', '1=1'] },
  { name: 'Dia', account: cast.DIA, choices: ['0=1', '1=4'] },
]

export const creditOffer = { each: 5, worth: `25 ${ASSET}` }

/** The first four are the donors. The others sign nothing. */
const households: readonly Address[] = Array.from(
  { length: 40 },
  (_, n) => donors[n]?.account.address ?? privateKeyToAddress(keccak256(stringToHex(`household ${n}`))),
)

export const householdsTable = csvText([
  ['account', 'sum insured'],
  ...households.map((account, n) => [account, n % 2 === 0 ? '500' : '1500']),
])

export const residentsTable = csvText([
  ['person', 'name', 'address'],
  ...donors.map(({ name }, n) => [`${1_001 + n}`, name, `${n + 1} Dyke Road`]),
])

export const projects = [
  { name: 'dyke', account: cast.DYKE, dossier: 'Raise the dyke of the low wards by half a metre.\n' },
  { name: 'pumps', account: cast.PUMPS, dossier: 'Two pumps for the market square.\n' },
  { name: 'villa', account: cast.VILLA, dossier: 'A wall around one villa.\n' },
]

export const roundFile = {
  version: 1,
  asset: ASSET,
  variant: 'linear',
  forfeits: 'funders',
  applyUntil: '2027-11-01T00:00:00Z',
  contributeFrom: '2027-11-08T00:00:00Z',
  contributeUntil: '2027-11-22T00:00:00Z',
  reviewUntil: '2027-11-29T00:00:00Z',
  payoutUntil: '2028-06-30T00:00:00Z',
  milestoneBps: [6_000, 4_000],
  metadataURI: 'https://delta.example/rounds/1',
}
