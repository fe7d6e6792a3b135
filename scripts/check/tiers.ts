/** When each test file runs. Names are globs below test/, without `.test.ts`. CONTRIBUTING.md has the rules. */
import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'

export type Tier = 'quick' | 'more' | 'deep'

/** On two cores, from a fresh clone. The CI runs `quick` and `more`; `deep` includes both. */
export const BUDGET_MINUTES: Record<Tier, number> = { quick: 10, more: 35, deep: 120 }

export const root = path.resolve(import.meta.dirname, '../..')
export const findTests = (...names: string[]): string[] =>
  globSync(
    names.map(name => `test/${name}.test.ts`),
    { cwd: root },
  ).sort()

/** The last row that names a file decides. A comment names the tests that keep the same path in the CI. */
const TIERS: [Tier, string][] = [
  ['more', '{dapp,e2e,more,package}/**/*'],
  ['deep', '{deep,proofs}/**/*'],
  ['quick', 'dapp/{contract-wallets,covers,endpoints,events,index-names,left-out,places,powers,wallets,words}'],

  ['more', 'services/cli/{commons,cover,deploy,design-pool,dispute,distribution,evidence-bonds,feed-fees}'],
  ['more', 'services/cli/{first-pool-bonds,grievance,harmed-by-a-lie,implausible,nvm,nvm-seats,operator-bonds}'],
  ['more', 'services/cli/{plan-pool,policy,pool-offers,report,round}'],
  ['more', 'services/{localchain/durable,relayer/{dispute,hostile,station-owners}}'],
  ['more', 'services/fiat-bridge/runs'],
  ['more', 'services/keeper/{covers,keeper,node,offers,operate,payouts,pool-rules,reconstructed-rules}'],
  ['more', 'services/lib/{first-pools,governance,pool-terms,testing,user-client}'],
  ['more', 'services/payments/{desk-access,desk-payments,postgres}'],
  ['more', 'services/reconstruct/{baskets,covers,fallback,plan,pools,proof}'],
  ['more', 'services/runtime/{event-cache,power-cut}'],

  ['deep', 'more/{agents,hardhat,histories,kill,large-list,plan-installed,seven-*,two-chains}'],
  ['deep', '{e2e/early-action,package/release,services/*/committee-of-seven}'],
  ['deep', 'services/premiums/premiums'], // services/premiums/money, more/dapp/basic-phone
  ['deep', 'more/main-job-installed'], // more/guide
  ['deep', 'more/sdk-installed'], // releases/sdk, package/sdk
  ['deep', 'services/cli/deploy-page'], // more/network/apply, services/cli/deployed-network
  ['deep', 'package/parts'], // package/install
  ['deep', 'e2e/{build-page,up-killed}'], // e2e/main-job, services/cli/design-pool
  ['deep', 'e2e/{indexer,subgraph,subgraph-directory,subgraph-mappings,subgraph-seats}'],
  ['deep', 'more/first-run'], // e2e/tour, package/install
  ['deep', 'dapp/{rail-proposals,rails}'], // more/dapp/rail, services/cli/rail-actions
  ['deep', 'dapp/{complaints,decisions,evidence}'], // more/dapp/dispute
  ['deep', 'dapp/{build,journeys,packs,people,supervision}'], // dapp/{pools,screens}
  ['deep', 'more/dapp/nvm'], // more/dapp/dispute, services/cli/{commons,nvm}
  ['deep', 'more/releases/run-folder'], // releases/stored, more/releases/{network,pools,programme}
  ['deep', 'dapp/rounds'], // more/dapp/round, more/releases/rounds
  ['deep', 'dapp/{older-browsers,pictures}'],
  ['deep', 'services/cli/{charter,nip,node-add,seat-notices,station-gateway-page}'],
  ['deep', 'dapp/agents'], // services/cli/agent
  ['deep', 'services/cli/{complaint-page,complaint-status,rounds-page}'], // services/cli/{grievance,round}
  ['deep', 'dapp/{sale-checks,term-sheet}'], // services/sale/sale, dapp/paying
  ['deep', 'dapp/{credentials,endpoint,idle}'],
  ['deep', 'services/reconstruct/{carriers,reconstruct}'], // services/reconstruct/pools, releases/stored
  ['deep', 'services/cli/{federation,fund-posted,rail-silence}'], // contracts/governance, contracts/funding
  ['deep', 'services/cli/{six-sectors/six-sectors,standards}'],
  ['deep', 'services/{formats/outage,relayer/at-rest,runtime/history}'],
  ['deep', 'dapp/{amounts,complaint-words,lapsed-round,many-covers,named-offers,pages,season}'], // dapp/{pools,screens}
  ['deep', 'dapp/{money,residents,slow-network}'], // dapp/{passkeys,paying,sending}, more/dapp/round
  ['deep', '{dapp/studio,services/studio/{figures,node,programme},services/workbook/recalculated}'], // more/guide
  ['deep', 'more/dapp/desk'], // more/guide, services/payments/desk-payments
  ['deep', 'more/dapp/{complaint,mine,staking}'], // more/dapp/dispute, services/cli/{grievance,operator-bonds}
  ['deep', 'more/tutorial-installed'], // package/sdk, services/lib/testing
  ['deep', '{more/bank-payments,services/sending/sending}'], // e2e/main-job, services/sending/members
  ['deep', 'services/cli/{aep-send,backtest,feed,insurers-page,many-stations,mcp,named-sources,old-chain,plain-days}'],
  ['deep', 'services/{aep/cli,cli/{registry,seats,station-register},edge-bridge/year}'],
]

const byFile = <T>(rows: [T, string][]) =>
  new Map(rows.flatMap(([value, name]) => findTests(name).map(file => [file, value] as const)))

const tiers = byFile(TIERS)

/** Whether each statement that declares tests is a long suite. `npm test` need not load such a file. */
function hasOnlyLongTests(file: string): boolean {
  const statements = readFileSync(path.join(root, file), 'utf8').match(/^(describe|for|it|test)\w* ?\(.*/gm)
  return statements?.every(line => line.startsWith('describe(') && line.includes('(long)')) ?? false
}

export const getTier = (file: string): Tier => tiers.get(file) ?? (hasOnlyLongTests(file) ? 'more' : 'quick')

/** Rough minutes of the longest files. They decide the order, and from 8 on, such files run in turn. */
export const minutes = byFile([
  [2, '{deep/*,more/{dapp/rail,lies/lies,network/apply,releases/programme}}'],
  [4, 'deep/{city,directory,idle-cost,image,kubernetes,residents}'],
  [4, '{more/{bank-payments,large-list,releases/run-folder,tutorial-installed},package/{install,release}}'],
  [8, '{deep/{marketplace,play,results,studio},more/{main-job,plan,sdk}-installed,e2e/{main-job,tour},more/first-run}'],
  [12, 'deep/simulation-*'],
  [15, '{deep/{guide-town,programme},more/{guide,kill,seven-nodes}}'],
])

/** Files of the CI that take much longer with their deep tests. */
export const deepMinutes = byFile([
  [14, 'more/releases/upgrade'],
  [30, 'more/guide'],
])

/** Quick files that run a whole network. `--changed` runs them only for the packages that they import themselves. */
export const shortJourneys = findTests('services/lib/pools')

export interface Reduction {
  env?: NodeJS.ProcessEnv
  /** Only the tests whose title matches. */
  grep?: string
}

/** How `npm run test:deep` shortens the largest runs. `--full` runs them as they are. */
export const reductions = byFile<Reduction>([
  [{ env: { NEXUS_FEEDS: '100' } }, 'deep/programme'],
  [{ env: { NEXUS_FEEDS: '300' } }, 'deep/idle-cost'],
  [{ env: { NEXUS_FEEDS: '30' } }, 'more/seven-nodes'],
  [{ grep: 'power cut' }, 'more/kill'], // the simulations and e2e/up-killed have plain kills
  [{ env: { NEXUS_DEEP: undefined } }, '{more/{bank-payments,large-list,pawapay-payouts},services/**/*}'],
])
