import type { Command } from 'commander'

interface Entry {
  summary: string
  /** For contracts that new networks do not have: works, but the help leaves it out. */
  isEarlier?: true
  /** @param args what follows the name, for a group with a subcommand that needs little of what the others load; all of them without it */
  load: (args?: readonly string[]) => Promise<{ command: () => Command }>
}

/** Every subcommand of `nexus`, in the order of its help. Each has its own folder and is loaded only when it runs. */
export const commands: Record<string, Entry> = {
  up: {
    summary: 'Run the whole system on a local chain, with an example from sensor data to payouts',
    load: () => import('./up/command.ts'),
  },
  deploy: {
    summary: 'Deploy Nexus to a public chain or a test network',
    load: () => import('./deploy/command.ts'),
  },
  keys: {
    summary: 'List the accounts of a local chain, with their keys',
    load: () => import('./keys/command.ts'),
  },
  clock: {
    summary: 'Move the clock of a local chain forward',
    load: () => import('./clock/command.ts'),
  },
  aep: {
    summary: 'Build, verify and read evidence packs, the bundles of data and code behind each payout',
    load: () => import('./aep/command.ts'),
  },
  index: {
    summary: 'Compute an index, such as rainfall or earthquake magnitude, from raw data',
    load: () => import('./index/command.ts'),
  },
  source: {
    summary: 'Describe a public series of numbers, such as prices or ships a day, so that covers can rest on it',
    load: () => import('./source/command.ts'),
  },
  pack: {
    summary:
      'Check whether what others make for Nexus conforms: packs, sources, evidence, implementations of our formats',
    load: () => import('./pack/command.ts'),
  },
  plan: {
    summary: 'Pay people before a disaster: plans that forecasts release',
    load: () => import('./plan/command.ts'),
  },
  dispute: {
    summary: 'Dispute false evidence before anything is paid on it',
    load: () => import('./dispute/command.ts'),
  },
  grid: {
    summary: 'Cut the rain of villages or districts out of satellite and climate data',
    load: () => import('./grid/command.ts'),
  },
  feed: {
    summary: 'Let other contracts read an index, as they read price feeds',
    load: () => import('./feed/command.ts'),
  },
  payout: {
    summary: 'Calculate what an insurance policy would pay at an index value',
    load: () => import('./payout/command.ts'),
  },
  cover: {
    summary: 'Design a cover from past data: what it would have paid, and what it must cost',
    load: ([name] = []) =>
      ['backtest', 'price', 'new', 'check'].includes(`${name}`)
        ? import('./cover/backtest/command.ts')
        : import('./cover/command.ts'),
  },
  pool: {
    summary: 'Sell and buy covers: open a pool of offers, put capital into it, collect what covers pay',
    load: () => import('./pool/command.ts'),
  },
  round: {
    summary: 'Run a quadratic funding round: open it, apply, donate, match and pay out',
    load: () => import('./round/command.ts'),
  },
  fund: {
    summary: 'Calculate quadratic funding matches, and post or challenge results on chain',
    load: () => import('./fund/command.ts'),
  },
  distribution: {
    summary: 'Share one payout among many households: lists, proofs and claims',
    load: () => import('./distribution/command.ts'),
  },
  pay: {
    summary: 'Pay people by phone or bank, from a spreadsheet, with the file of a provider',
    load: () => import('./pay/command.ts'),
  },
  fiat: {
    summary: 'Pay what policies and distributions owe people to their bank accounts or phones',
    load: () => import('./fiat/command.ts'),
  },
  nvm: {
    summary: 'Propose, vote on and execute decisions of the six governing institutions',
    load: () => import('./nvm/command.ts'),
  },
  registry: {
    summary: 'Propose, certify, suspend and look up components, such as models and data sources',
    load: () => import('./registry/command.ts'),
  },
  commons: {
    summary: 'See the income of the shared fund, award grants from it and collect them',
    load: () => import('./commons/command.ts'),
  },
  rail: {
    summary: 'Propose, vote on and execute decisions of a rail, a local DAO',
    load: () => import('./rail/command.ts'),
  },
  grievance: {
    summary: 'File a complaint, answer it, settle it, rule on it or appeal',
    load: () => import('./grievance/command.ts'),
  },
  credential: {
    summary: 'Issue and revoke the credentials that arbiters need, and appoint their issuers',
    load: () => import('./credential/command.ts'),
  },
  reconstruct: {
    summary: 'Recompute a payout from public data to check that it was correct',
    load: () => import('./reconstruct/command.ts'),
  },
  report: {
    summary: 'Make reports for supervisors, donors and annual reports, and check them against the chain',
    load: () => import('./report/command.ts'),
  },
  node: {
    summary: 'Run any services of Nexus as one program, with one configuration, page and backup',
    load: () => import('./node/command.ts'),
  },
  log: {
    summary: 'Keep a public log of what no public chain shows, and check one',
    load: () => import('./log/command.ts'),
  },
  doctor: {
    summary: 'Say what a network still needs; check the software, and that chains have the same rules',
    load: () => import('./doctor/command.ts'),
  },
  mcp: {
    summary: 'Let an AI assistant ask about covers, payouts, evidence, proposals and payments',
    load: () => import('./mcp/command.ts'),
  },
  agent: {
    summary: 'Let an AI agent buy covers with a purse, inside limits that the chain enforces',
    load: () => import('./agent/command.ts'),
  },
  relayer: {
    summary: 'Run the relayer of an operator, which checks, signs and submits evidence',
    load: () => import('./relayer/command.ts'),
  },
  operator: {
    summary: 'Become an operator, who checks and signs evidence, and look after its relayer',
    load: () => import('./operator/command.ts'),
  },
  keeper: {
    summary: 'Run a keeper, which settles covers as soon as their evidence is final',
    load: () => import('./keeper/command.ts'),
  },
  'gas-payer': {
    summary: 'Pay the gas of people who sign with a passkey, within daily limits',
    load: () => import('./gas-payer/command.ts'),
  },
  observatory: {
    summary: 'Run an observatory, which turns measurements into evidence packs',
    load: () => import('./observatory/command.ts'),
  },
  indexer: {
    summary: 'Run an indexer, which answers GraphQL queries about everything on chain',
    load: () => import('./indexer/command.ts'),
  },
  station: {
    summary: 'See which rain gauges need a visit, and run the gateway that collects their readings',
    load: ([name] = []) =>
      ['status', 'visit'].includes(`${name}`) ? import('./station/loggers.ts') : import('./station/command.ts'),
  },
  policy: {
    summary: 'Policies of earlier versions: publish terms, sign quotes, buy, settle and close them',
    isEarlier: true,
    load: () => import('./legacy/policy/command.ts'),
  },
  nip: {
    summary: 'Improvement proposals (NIPs) of earlier networks: submit them, and see which specification is in force',
    isEarlier: true,
    load: () => import('./legacy/nip/command.ts'),
  },
  charter: {
    summary: 'Charters of earlier networks: read and amend them, and see which contract enforces each clause',
    isEarlier: true,
    load: () => import('./legacy/charter/command.ts'),
  },
}
