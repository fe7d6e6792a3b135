import { writeFileDurably } from '@nexus/evidence/aep/durable'
import { collusionReport } from '@nexus/funding/collusion'
import { matchRound } from '@nexus/funding/match'
import { matchPage } from '@nexus/funding/page'
import type { Round } from '@nexus/funding/round'
import { variantFor, variants } from '@nexus/funding/variants'
import { Command } from 'commander'
import { answer, challenge } from '../legacy/fund/play.ts'
import { answerer, post, posts, simply } from '../legacy/fund/post-steps.ts'
import { withWrite } from '../shared/act.ts'
import { sending, withExample } from '../shared/example.ts'
import { withLook } from '../shared/look.ts'
import { emit } from '../shared/output.ts'
import { amountFormOf, countFlag, type MatchFlags, moneyFlag, settingsOf } from './options.ts'
import { readRound } from './read.ts'
import { collusionText, matchText } from './text.ts'

interface MatchOptions extends MatchFlags {
  variant: string
  input: string
  html?: string
  json?: true
}

interface CollusionOptions extends MatchFlags {
  input: string
  variant?: string[]
  identities: string
  capital?: string
  projects: string
  json?: true
}

const MOST_IDENTITIES = 10_000
const MOST_PROJECTS = 1_000

const collect = (value: string, before: string[] = []) => [...before, value]
const variantList = () =>
  Object.entries(variants)
    .flatMap(([name, { about, params }]) => [
      `  ${name.padEnd(20)} ${about}`,
      ...Object.entries(params).map(
        ([param, { about: what, byDefault }]) =>
          `  ${''.padEnd(20)}   --param ${param}=…  ${what} (${byDefault === null ? 'required' : `default: ${byDefault}`})`,
      ),
    ])
    .join('\n')

export function command(): Command {
  const fund = new Command('fund').description(
    'Calculate quadratic funding matches, and post or challenge results on chain',
  )
  const input =
    'Donations as a table (CSV, Excel) or JSON, with project,contributor,amount or project,sqrtSum,contributed'
  const budget =
    'Matching budget to share among the projects: base units or, with --decimals, an amount such as 1250.50'
  const decimals = 'Read amounts as decimals such as 12.50, of a token with this many decimal places'
  const decimalMark = 'Decimal separator in the file, point or comma, if the amounts do not show which'
  const capBps = 'Highest match of one project, in basis points of the budget: 500 is 5 %'
  const creditFactor = 'For clr-fund: number of base units in one voice credit'
  const param = 'Parameter of the variant, listed in `nexus fund match --help`; repeat for several'
  withExample(
    fund
      .command('match')
      .description('Calculate how a matching budget is shared among projects')
      .requiredOption('--variant <name>', 'Matching formula, from the list below')
      .requiredOption('--input <file>', input)
      .requiredOption('--budget <amount>', budget)
      .option('--decimals <n>', decimals)
      .option('--decimal-mark <mark>', decimalMark)
      .option('--cap-bps <n>', capBps)
      .option('--credit-factor <g>', creditFactor)
      .option('--param <name=value>', 'Parameter of the variant, from the list below; repeat for several', collect)
      .option('--html <file>', 'Also write a web page with a chart')
      .option('--json', 'Print the result as one JSON document')
      .addHelpText('after', `\nVariants (c is what one person gave to a project):\n${variantList()}`)
      .action(match),
    'fund match --variant linear --input donations.csv --budget 10000 --decimals 2',
  )
  withExample(
    fund
      .command('collusion')
      .description(
        'Estimate what a Sybil attacker, one person with many identities, could extract, per matching variant',
      )
      .requiredOption('--input <file>', input)
      .requiredOption('--budget <amount>', budget)
      .option('--decimals <n>', decimals)
      .option('--decimal-mark <mark>', decimalMark)
      .option('--variant <name>', 'Matching formula; repeat for several (default: all that the input allows)', collect)
      .option('--identities <k>', `Highest number of fake identities to try, up to ${MOST_IDENTITIES}`, '100')
      .option(
        '--capital <amount>',
        'Money that the attacker donates in total, written like the budget (default: average donations to a project)',
      )
      .option('--projects <n>', 'Number of projects to examine one by one, those with the largest match first', '10')
      .option('--cap-bps <n>', capBps)
      .option('--credit-factor <g>', creditFactor)
      .option('--param <name=value>', param, collect)
      .option('--json', 'Print the result as one JSON document')
      .action(collusion),
    'fund collusion --input donations.csv --budget 10000 --decimals 2 --identities 50',
  )
  addPosted(fund)
  return fund
}

const ROUND = 'Address of the round, from `nexus round list`'
const POST = 'Number of the posted result, from `nexus fund posts`'
const CHALLENGE = 'Number of the challenge'
const exampleRound = '0x8464135c8f25da09e49bc8782676a84730c318bc'
const exampleAccount = '0x70997970c51812dc3a010c7d01b50e0d17dc79c8'

/** Steps that anyone can take with posted results: name, function of the contract, title, help of the argument, and an example of it. */
const steps = [
  {
    name: 'conclude',
    functionName: 'conclude',
    argument: POST,
    example: '3',
    title: 'Make a posted result final',
    when: ' after its challenge period, and return its bond',
  },
  {
    name: 'expire',
    functionName: 'expire',
    argument: CHALLENGE,
    example: '7',
    title: 'End a challenge in which one side missed its deadline',
    when: '; that side loses',
  },
  {
    name: 'settle',
    functionName: 'settle',
    argument: CHALLENGE,
    example: '7',
    title: 'Return the bond of a challenge',
    when: ' whose posted result was defeated by another challenge',
  },
  {
    name: 'collect',
    functionName: 'collect',
    argument: 'Address of the account',
    example: exampleAccount,
    title: 'Pay an account the bonds and rewards it is owed',
    when: '',
  },
  {
    name: 'pay-commons',
    functionName: 'payCommons',
    argument: ROUND,
    example: exampleRound,
    title: 'Pay the commons, the shared fund, its part of lost bonds',
    when: ', which wrong results of a round left behind',
  },
] as const

function addPosted(fund: Command): void {
  withExample(
    withWrite(fund.command('post'))
      .description(
        'Calculate the result of a round from its donations, and post it on chain with a bond. Anyone can do this. For rounds with the variant pairwise or cluster.',
      )
      .argument('<round>', ROUND)
      .option('--uri <uri>', 'Web address where others can download the result; for information only')
      .action(post),
    `fund post ${exampleRound} ${sending}`,
  )
  withExample(
    withLook(fund.command('posts'))
      .description('List the posted results, whether each is correct, and until when it can be challenged')
      .argument('[round]', `${ROUND} (default: all rounds)`)
      .action(posts),
    `fund posts ${exampleRound}`,
  )
  withExample(
    withWrite(fund.command('challenge'))
      .description(
        'Challenge a wrong result, and make every further move until it is defeated, which can take days. Anyone can do this. If interrupted, run it again to continue.',
      )
      .argument('<post>', POST)
      .option('--once', 'Make one move and stop, without waiting for the answer')
      .action(challenge),
    `fund challenge 3 ${sending}`,
  )
  withExample(
    withWrite(fund.command('answer'))
      .description(
        'Answer the next move of a challenge against a correct result. Only the account that posted it can, and accounts that it named with `nexus fund answerer`.',
      )
      .argument('<challenge>', CHALLENGE)
      .action(answer),
    `fund answer 7 ${sending}`,
  )
  withExample(
    withWrite(fund.command('answerer'))
      .description(
        'Let another account answer challenges of the results you post, for when you are away. A wrong answer of that account costs you the bond.',
      )
      .argument('<address>', 'Account that can answer for you, such as that of a watcher; name several one by one')
      .option('--remove', 'Take this back')
      .action(answerer),
    `fund answerer ${exampleAccount} ${sending}`,
  )
  for (const { name, functionName, argument, title, when, example } of steps)
    withExample(
      withWrite(fund.command(name))
        .description(`${title}${when}. Anyone can do this.`)
        .argument('<what>', argument)
        .action(simply({ name: functionName, title })),
      `fund ${name} ${example} ${sending}`,
    )
  withExample(
    fund
      .command('watch')
      .description(
        'Run a watcher until it is stopped: it defends your posted results and those of posters who named you, challenges wrong ones, and applies final ones to their rounds',
      )
      .requiredOption(
        '--config <file>',
        'Configuration (JSON), described in services/funding/src/legacy/watch/README.md',
      )
      .option('--json', 'Once it is ready, print its address and URL as one JSON document')
      .action(watch),
    'fund watch --config watcher.json',
  )
}

async function watch({ config, json }: { config: string; json?: true }): Promise<void> {
  const { runWatcher } = await import('@nexus/funding/legacy/watch/main')
  await runWatcher(config, watcher =>
    emit(json === true, watcher, () => `watcher ${watcher.address} is listening at ${watcher.url}`),
  )
}

const now = () => performance.now()
const say = (line: string) => process.stderr.write(`${line}\n`)

async function match({ variant: name, input, html, json, ...flags }: MatchOptions): Promise<void> {
  const settings = settingsOf(flags, [name]) // what was typed is told before files are read
  const amounts = amountFormOf(flags)
  const decimals = amounts.decimals ?? undefined
  const round = await readRound(input, now, say, { amounts, isExplained: !json })
  const matching = matchRound(name, round, settings)
  const includes = variantFor(name).contained(settings) > 0n
  if (html !== undefined)
    await writeFileDurably(html, new TextEncoder().encode(matchPage(matching, settings.capBps, includes, decimals)))
  emit(json === true, { ...matching, decimals }, () => matchText(matching, settings.capBps, includes, decimals))
}

async function collusion({ variant, input, json, ...options }: CollusionOptions): Promise<void> {
  const typed = settingsOf(options, variant ?? Object.keys(variants))
  const amounts = amountFormOf(options)
  const decimals = amounts.decimals ?? undefined
  const identities = countFlag('--identities', options.identities, MOST_IDENTITIES)
  const mostProjects = countFlag('--projects', options.projects, MOST_PROJECTS)
  const capital = options.capital === undefined ? null : moneyFlag('--capital', options.capital, amounts.decimals)
  const round = await readRound(input, now, say, { amounts, isExplained: !json })
  const report = collusionReport({
    round,
    settings: typed,
    variants: variant ?? computable(round),
    identities,
    capital: capital ?? averageOf(round),
    mostProjects,
  })
  emit(json === true, { ...report, decimals }, () => collusionText(report, decimals))
}

const computable = ({ contributions }: Round): string[] =>
  Object.keys(variants).filter(name => contributions !== null || variantFor(name).needs === 'tallies')

const averageOf = ({ tallies }: Round): bigint =>
  tallies.reduce((sum, { contributed }) => sum + contributed, 0n) / BigInt(Math.max(1, tallies.length))
