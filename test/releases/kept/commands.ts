/** What a recording types. It leaves out the commands that a release refuses. */
import { ACCOUNT, designs } from './inputs.ts'

const names = Object.keys(designs)
const COVER = '--season 03-01..05-31 --limit "1000 USD"'
const SALE = `--year 2040 --asset nxUSD --manager ${ACCOUNT}`
const JANUARY = '--from 2012-01-01 --to 2012-01-15'
const PLAN =
  '--name Karnali --place Chisapani --season 06-01..09-30 --river 441234567 --flow 2500 --readiness "5000 USD" --activation "20000 USD"'

/** Their output files are kept. */
export const making = [
  ...names.map(name => `cover backtest ${name}.json --out kept`),
  `cover new made.json --template drought --station rain.csv ${COVER}`,
  `plan new plan.json ${PLAN}`,
  `aep build --feed feed.json --input rain.csv ${JANUARY} --out pack.zip`,
  'pay import kenya.csv --provider mobile-money --by officer --ledger ledger',
  'station init --dir gateway --device ahero',
]

/** Their results are kept. */
export const withFiles = [
  ...names.flatMap(name => [`cover backtest ${name}.json`, `cover verify kept/${name}-certificate.json`]),
  'cover price made.json',
  `cover backtest port.csv value=calls unit=ships operation=least by=month each=sum --model series --pays "under 130: 100 %" ${COVER}`,
  `cover new new-port.json value=calls operation=least by=month each=sum --template few-ships --station port.csv ${COVER}`,
  'cover price new-port.json',
  `cover new new-sun.json value=sun operation=sum --template little-sun --station sun.csv ${COVER}`,
  'cover price new-sun.json',
  `cover new new-wind.json value=sun --template little-wind --station sun.csv ${COVER}`,
  'cover price new-wind.json',
  `cover pool fallback.json ${SALE} --starts-at 2040-01-02T00:00:00Z --out pool.json`,
  `plan new new-plan.json ${PLAN}`,
  `plan new pumps.json --template results --name Pumps --place Kitui --payee ${ACCOUNT} --sites sites.csv --from 2040-04-01 --pays "150 nxUSD from 96 %"`,
  'plan check plan.json --offline',
  `plan pool plan.json ${SALE}`,
  'plan payees plan.json --provider mobile-money',
  'aep verify pack.zip',
  'aep show pack.zip',
  'aep prove pack.zip --claim claim/index',
  `index run dry-spell --input rain.csv --param days=5 ${JANUARY}`,
  `index run quake-max-magnitude --input quakes.geojson --param lat=23.98 --param lon=121.6 --param radiusKm=100 ${JANUARY}`,
  'payout quote --terms terms.json --value 6.4',
  'fund match --variant linear --input round.csv --budget 100000000',
  'fund collusion --input round.csv --budget 100000000',
  `distribution create --input households.csv --asset ${ACCOUNT} --claims-end 2040-01-01 --out list.json`,
  'pay import uganda.csv --provider stellar --country UG --by officer --ledger stellar',
  'pay import uganda.csv --provider provider.json --country UG --by officer --ledger wallets',
  'pay import uganda.csv --provider mobile-money --country UG --currency UGX --by officer --ledger shillings',
  'pay reject 1 --by manager --reason typo --ledger shillings',
  ...[
    'approve 1 --by manager',
    'send 1 --out files/in',
    'show',
    'show 1',
    'report',
    'rules',
    'rate',
    'export K1',
    'cash show',
    'erase --older-than 7y --dry-run',
  ].map(line => `pay ${line} --ledger ledger`),
  'station add kibos --dir gateway',
  'source list',
  'source show nasa-power',
  'pack vocabulary',
  'pack new lakes',
]

/** Of `outcome.json` in a run folder. */
export interface Outcome {
  poolId?: string
  aeps: { aepId: string; anchorTx: `0x${string}` }[]
  policies: {
    policyId: string
    aepId: string
    asset: `0x${string}`
    holder: `0x${string}`
    paidAssets: string
    settleTx: string
  }[]
  flood?: { sites: string[] }
  governance?: { decision: { id: string } }
  commons?: { round: { round: string } }
}

/** For the run folder and its chain, with the underwriter's key. */
export function withChain({ poolId, aeps, policies: [policy], flood, governance, commons }: Outcome): string[] {
  const period = '--from 2011-01-01 --to 2018-07-01'
  const holder = policy?.holder
  const dryRuns = [
    'pool create --allow-unmeasured pool.json',
    `pool collect ${poolId}`,
    'commons fund "1 base unit" --origin donation',
    'complaint bonds post "1 base unit"',
    'fiat deposit "1 base unit"',
    'feed gateway',
    `round gate --attester ${ACCOUNT} --threshold 1`,
  ]
  return [
    'pool show',
    `pool show ${poolId}`,
    `pool show ${policy?.policyId}`,
    'pool audit',
    'policy list',
    'cover report',
    'distribution show --list files/households.json',
    'operator list',
    'operator stakes',
    `station site ${flood?.sites[0]}`,
    'nvm seats',
    'nvm show',
    `nvm show --decision ${governance?.decision.id}`,
    'rail show',
    'rail charter show',
    'charter list',
    'round list',
    `round show ${commons?.round.round}`,
    'fund posts',
    'commons show',
    'registry list',
    'nip list',
    'pack find',
    `dispute show ${aeps[0]?.aepId}`,
    'complaint list',
    'complaint show 1',
    'complaint stats',
    'complaint terms',
    `complaint bonds show ${holder}`,
    'complaint arbiters list',
    'credential show',
    'feed fees',
    'deploy verify',
    'clock',
    `reconstruct ${policy?.settleTx} --store operators/0/packs`,
    `report supervisor ${period}`,
    `report donor ${period}`,
    `report climate ${period}`,
    'report stix',
    ...dryRuns.map(line => `${line} --dry-run`),
  ]
}
