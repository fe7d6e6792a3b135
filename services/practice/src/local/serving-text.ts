import path from 'node:path'
import { nexusProgram, shellWord } from './command-line.ts'
import type { RunLayout } from './layout.ts'
import { people } from './people.ts'
import { isPlayable } from './play/season.ts'

export interface Endpoints {
  chain: string
  relayers: readonly string[]
  observatory: string
  keeper: string
  /** The ERC-4824 documents of rails, below `/rails/N/`. */
  rails: string
  /** Web pages that show the run; null where they cannot be built. */
  web: string | null
  /** Of the household that was paid on its phone: why, by whom and how much. Null without web pages. */
  receipt: string | null
  /** Null where graph-node cannot run. */
  subgraph: string | null
}

/** Accounts that most people begin with. `nexus keys` lists them all. */
const FIRST = ['HOLDER', 'UNDERWRITER', 'INVESTOR', 'CITY']

/** The text about a chain that keeps running, for who works with it. */
export function servingText(endpoints: Endpoints, layout: RunLayout, noSubgraph: string | null): string {
  const { chain, relayers, observatory, keeper, rails, web, receipt, subgraph } = endpoints
  const accountsFile = path.relative(process.cwd(), layout.accounts)
  const first = people.filter(({ name }) => FIRST.includes(name))
  const commands = [
    [`. ${shellWord(accountsFile)}`, 'sets the chain and the accounts'],
    ['as HOLDER', 'signs what follows as the holder'],
    [`${nexusProgram()} clock 2027-03-01T00:00:00Z`, 'moves the clock of the chain; without a time, shows it'],
    [`${nexusProgram()} keys`, 'lists all accounts, with their keys'],
  ] as const
  return [
    '',
    `chain        ${chain} (chain ID 31337)`,
    `web pages    ${web ?? 'not available here'}`,
    ...(receipt ? [`receipt      ${receipt} (why a household was paid on its phone)`] : []),
    `operators    ${relayers.join(' ')}`,
    `observatory  ${observatory}`,
    `keeper       ${keeper}`,
    `rails        ${rails}/rails/1/dao.json`,
    `subgraph     ${subgraph ?? noSubgraph}`,
    '',
    'Accounts. Everybody knows their keys: use them nowhere else.',
    ...first.map(({ name, account, may }) => `  ${name.padEnd(11)}  ${account.address}  ${may}`),
    '  SEAT_0 to SEAT_5 hold the seats.',
    '',
    'In a second terminal, in this folder:',
    ...commands.map(([command, what]) => `  ${command.padEnd(36)} # ${what}`),
    '',
    'Your own cover, up to its payout: docs/how-to/cover.md. Stop with Ctrl-C.',
    ...(web && isPlayable(layout) ? ['', `Play a season in your browser: ${web}`] : []),
  ].join('\n')
}
