import type { Command } from 'commander'

/** The headings of `--help --all`, in its order. */
export const jobs = {
  sell: 'Sell covers and pay people',
  operate: 'Operate a network',
  govern: 'Govern and fund',
  check: 'Check payouts and evidence',
  build: 'Build on Nexus',
} as const

interface Entry {
  /** A `legacy` command serves frozen contracts. It works, and `--help --all` names it in one line at the end. */
  job: keyof typeof jobs | 'legacy'
  summary: string
  /** @param args what follows the name, for a group with a subcommand that needs little of what the others load; all of them without it */
  load: (args?: readonly string[]) => Promise<{ command: () => Command }>
}

/** Every subcommand of `nexus`, in the order of its help. Each has its own folder and is loaded only when it runs. */
export const commands: Record<string, Entry> = {
  cover: {
    job: 'sell',
    summary: 'Design, back-test and price a cover on historical data',
    load: ([name] = []) =>
      ['backtest', 'price', 'new', 'verify', 'check', 'pool', 'renew'].includes(`${name}`)
        ? import('./cover/backtest/command.ts')
        : import('./cover/command.ts'),
  },
  grid: {
    job: 'sell',
    summary: 'Extract the rainfall of places from satellite and climate grids',
    load: () => import('./grid/command.ts'),
  },
  payout: {
    job: 'sell',
    summary: 'Calculate what a cover pays at an index value',
    load: () => import('./payout/command.ts'),
  },
  plan: {
    job: 'sell',
    summary: 'Pay by a plan: before a disaster, or for results',
    load: () => import('./plan/command.ts'),
  },
  pool: {
    job: 'sell',
    summary: 'Open a pool, deposit capital, buy covers and collect payouts',
    load: () => import('./pool/command.ts'),
  },
  distribution: {
    job: 'sell',
    summary: 'Share one payout among many households: lists, proofs and claims',
    load: () => import('./distribution/command.ts'),
  },
  pay: {
    job: 'sell',
    summary: 'Pay people by mobile money or bank transfer, from a spreadsheet',
    load: () => import('./pay/command.ts'),
  },
  fiat: {
    job: 'sell',
    summary: 'Pay on-chain payouts to bank accounts and phones',
    load: () => import('./fiat/command.ts'),
  },
  agent: {
    job: 'sell',
    summary: 'Let an AI agent buy covers within limits that the chain enforces',
    load: () => import('./agent/command.ts'),
  },
  node: {
    job: 'operate',
    summary: 'Run several services as one program, and back them up',
    load: () => import('./node/command.ts'),
  },
  operator: {
    job: 'operate',
    summary: 'Post a bond to sign evidence, and slash those who lie',
    load: () => import('./operator/command.ts'),
  },
  relayer: {
    job: 'operate',
    summary: 'Run the relayer of an operator, which checks, signs and submits evidence',
    load: () => import('./relayer/command.ts'),
  },
  observatory: {
    job: 'operate',
    summary: 'Run an observatory, which turns measurements into evidence packs',
    load: () => import('./observatory/command.ts'),
  },
  keeper: {
    job: 'operate',
    summary: 'Run a keeper, which settles covers as soon as their evidence is final',
    load: () => import('./keeper/command.ts'),
  },
  station: {
    job: 'operate',
    summary: 'Check rain gauges, and run the gateway that collects their readings',
    load: ([name = ''] = []) => {
      if (['status', 'visit'].includes(name)) return import('./station/loggers.ts')
      if (['init', 'add', 'accept', 'run', 'deliver'].includes(name)) return import('./station/bridge.ts')
      return import('./station/command.ts')
    },
  },
  indexer: {
    job: 'operate',
    summary: 'Run an indexer, which answers GraphQL queries about everything on chain',
    load: () => import('./indexer/command.ts'),
  },
  'gas-payer': {
    job: 'operate',
    summary: 'Pay the gas of people who sign with a passkey, within daily limits',
    load: () => import('./gas-payer/command.ts'),
  },
  doctor: {
    job: 'operate',
    summary: 'Diagnose a network, a release or the rules of several chains',
    load: () => import('./doctor/command.ts'),
  },
  duties: {
    job: 'govern',
    summary: 'List what waits for an account, and until when',
    load: () => import('./duties/command.ts'),
  },
  duty: {
    job: 'govern',
    summary: 'Do one of these duties',
    load: () => import('./duty/command.ts'),
  },
  nvm: {
    job: 'govern',
    summary: 'Propose, vote on and execute decisions of the seats',
    load: () => import('./nvm/command.ts'),
  },
  rail: {
    job: 'govern',
    summary: 'Open a local DAO, vote in it, and spend its treasury',
    load: () => import('./rail/command.ts'),
  },
  round: {
    job: 'govern',
    summary: 'Open a funding round, apply, donate, match and pay out',
    load: () => import('./round/command.ts'),
  },
  residents: {
    job: 'govern',
    summary: "Let residents vote with a letter and the city's credits",
    load: () => import('./residents/command.ts'),
  },
  fund: {
    job: 'govern',
    summary: 'Calculate quadratic funding matches',
    load: () => import('./fund/command.ts'),
  },
  commons: {
    job: 'govern',
    summary: 'Show the income of the shared fund, award grants and collect them',
    load: () => import('./commons/command.ts'),
  },
  registry: {
    job: 'govern',
    summary: 'Propose, certify, suspend and look up models and data sources',
    load: () => import('./registry/command.ts'),
  },
  nip: {
    job: 'govern',
    summary: 'Propose, review and ratify changes to the standards (NIPs)',
    load: () => import('./nip/command.ts'),
  },
  dispute: {
    job: 'govern',
    summary: 'Dispute false evidence before it pays, and rule on it',
    load: () => import('./dispute/command.ts'),
  },
  complaint: {
    job: 'govern',
    summary: 'File a complaint, answer it, settle it, rule on it or appeal',
    load: () => import('./grievance/command.ts'),
  },
  credential: {
    job: 'govern',
    summary: 'Issue, verify and revoke the credentials of arbiters and inspectors',
    load: () => import('./credential/command.ts'),
  },
  reconstruct: {
    job: 'check',
    summary: 'Recompute a payout from public data, to the last unit',
    load: () => import('./reconstruct/command.ts'),
  },
  aep: {
    job: 'check',
    summary: 'Build, verify and read evidence packs: the data and code behind a payout',
    load: () => import('./aep/command.ts'),
  },
  list: {
    job: 'check',
    summary: 'Search offers, pools, holdings, payouts, decisions and rounds',
    load: () => import('./list/command.ts'),
  },
  report: {
    job: 'check',
    summary: 'Report to supervisors and donors, and verify such reports',
    load: () => import('./report/command.ts'),
  },
  log: {
    job: 'check',
    summary: 'Keep or check a public transparency log',
    load: () => import('./log/command.ts'),
  },
  mcp: {
    job: 'check',
    summary: 'Let an AI assistant answer questions about covers, payouts and decisions',
    load: () => import('./mcp/command.ts'),
  },
  up: {
    job: 'build',
    summary: 'Run all five systems on a local chain, or play the demo',
    load: () => import('./up/command.ts'),
  },
  init: {
    job: 'build',
    summary: 'Start a project: one of the five systems, or a web page',
    load: () => import('./init/command.ts'),
  },
  keys: {
    job: 'build',
    summary: 'List the accounts of a local chain, with their keys',
    load: () => import('./keys/command.ts'),
  },
  clock: {
    job: 'build',
    summary: 'Move the clock of a local chain forward',
    load: () => import('./clock/command.ts'),
  },
  deploy: {
    job: 'build',
    summary: 'Deploy Nexus to a public chain or a test network',
    load: () => import('./deploy/command.ts'),
  },
  index: {
    job: 'build',
    summary: 'Compute an index, such as rainfall or earthquake magnitude, from raw data',
    load: () => import('./index/command.ts'),
  },
  source: {
    job: 'build',
    summary: 'List and check named sources, or describe a public data series of your own',
    load: () => import('./source/command.ts'),
  },
  pack: {
    job: 'build',
    summary: 'Make, check, publish, find and add packs',
    load: () => import('./pack/command.ts'),
  },
  feed: {
    job: 'build',
    summary: 'Let other contracts read an index as they read a price feed',
    load: () => import('./feed/command.ts'),
  },
  completion: {
    job: 'build',
    summary: 'Complete commands and options with Tab, in bash, zsh or fish',
    load: () => import('./completion/command.ts'),
  },
  policy: {
    job: 'legacy',
    summary: 'Policies of earlier versions: show, settle and close them',
    load: () => import('./legacy/policy/command.ts'),
  },
  charter: {
    job: 'legacy',
    summary: 'Charters of earlier networks: read them, and see which contract enforces each clause',
    load: () => import('./legacy/charter/command.ts'),
  },
}
