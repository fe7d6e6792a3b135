/** The commands that compute matches from a table of donations, without a chain. */
import { collusionReport } from '@nexus/funding/collusion'
import { matchRound } from '@nexus/funding/match'
import { matchPage } from '@nexus/funding/page'
import type { Round } from '@nexus/funding/round'
import { variantFor, variants } from '@nexus/funding/variants'
import { writeFileDurably } from '@nexus/kit/durable'
import { action } from '../shared/define.ts'
import { type Input, jsonOption, optional, optionalRepeated, required, withDefault } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { peopleListChoices, peopleListOptions } from '../shared/people-list.ts'
import { amountFormOf, countFlag, moneyFlag, settingsOf } from './options.ts'
import { readRound } from './read.ts'
import { collusionText, matchText } from './text.ts'

const MAX_IDENTITIES = 10_000
const MAX_PROJECTS = 1_000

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

const now = () => performance.now()
const say = (line: string) => process.stderr.write(`${line}\n`)

const roundOptions = {
  input: required(
    'file',
    'Donations as a table (CSV, Excel) or JSON, with project,contributor,amount or project,sqrtSum,contributed, or Gitcoin’s export of votes',
  ),
  budget: required(
    'amount',
    'Matching budget to share among the projects: base units or, with --decimals, an amount such as 1250.50',
  ),
  decimals: optional('n', 'Read amounts as decimals such as 12.50, of a token with this many decimal places'),
  decimalMark: optional('mark', 'Decimal separator in the file, point or comma, if the amounts do not show which'),
  ...peopleListOptions,
  amountColumn: optional('name', 'Column of the amounts, if the file has several, such as amountUSD'),
  capBps: optional('n', 'Highest match of one project, in basis points of the budget: 500 is 5 %'),
  creditFactor: optional('g', 'For clr-fund: number of base units in one voice credit'),
}

/** The mark is part of the form of the amounts here. */
const listChoices = ({ decimalMark: _, ...input }: Omit<Input<typeof roundOptions>, 'input'>) =>
  peopleListChoices(input)

export const match = action({
  description: 'Calculate how a matching budget is shared among projects',
  example: '--variant linear --input donations.csv --budget 10000 --decimals 2',
  options: {
    variant: required('name', 'Matching formula, from the list below'),
    ...roundOptions,
    param: optionalRepeated('name=value', 'Parameter of the variant, from the list below; repeat for several'),
    html: optional('file', 'Also write a web page with a chart'),
    ...jsonOption,
  },
  moreHelp: `Variants (c is what one person gave to a project):\n${variantList()}`,
  async run({ variant: name, input, html, json, ...flags }) {
    const settings = settingsOf(flags, [name]) // wrong flags are reported before the file is read
    const amounts = amountFormOf(flags)
    const decimals = amounts.decimals ?? undefined
    let amountColumn: string | undefined
    const onAmountColumn = (column: string) => {
      amountColumn = column
    }
    const round = await readRound(input, now, say, {
      ...listChoices(flags),
      amounts,
      isExplained: !json,
      onAmountColumn,
    })
    const matching = matchRound(name, round, settings)
    const includes = variantFor(name).contained(settings) > 0n
    if (html !== undefined)
      await writeFileDurably(html, new TextEncoder().encode(matchPage(matching, settings.capBps, includes, decimals)))
    emit(json === true, { ...matching, decimals, amountColumn }, () =>
      matchText(matching, settings.capBps, includes, decimals),
    )
  },
})

export const collusion = action({
  description: 'Estimate what a Sybil attacker, one person with many identities, could extract, per matching variant',
  example: '--input donations.csv --budget 10000 --decimals 2 --identities 50',
  options: {
    ...roundOptions,
    variant: optionalRepeated(
      'name',
      'Matching formula; repeat for several (default: all that the input allows, except cocm)',
    ),
    identities: withDefault(optional('k', `Highest number of fake identities to try, up to ${MAX_IDENTITIES}`), '100'),
    capital: optional(
      'amount',
      'Money that the attacker donates in total, written like the budget (default: average donations to a project)',
    ),
    projects: withDefault(
      optional('n', 'Number of projects to examine one by one, those with the largest match first'),
      '10',
    ),
    param: optionalRepeated(
      'name=value',
      'Parameter of the variant, listed in `nexus round match --help`; repeat for several',
    ),
    ...jsonOption,
  },
  async run({ variant, input, json, ...options }) {
    const typed = settingsOf(options, variant ?? Object.keys(variants))
    const amounts = amountFormOf(options)
    const decimals = amounts.decimals ?? undefined
    const identities = countFlag('--identities', options.identities, MAX_IDENTITIES)
    const mostProjects = countFlag('--projects', options.projects, MAX_PROJECTS)
    const capital = options.capital === undefined ? null : moneyFlag('--capital', options.capital, amounts.decimals)
    const round = await readRound(input, now, say, { ...listChoices(options), amounts, isExplained: !json })
    const report = collusionReport({
      round,
      settings: typed,
      variants: variant ?? computable(round),
      identities,
      capital: capital ?? averageOf(round),
      mostProjects,
    })
    emit(json === true, { ...report, decimals }, () => collusionText(report, decimals))
  },
})

/** The report computes each variant about 30 times, which would take minutes for COCM in a large round. So that is asked for by name. */
const computable = ({ contributions }: Round): string[] =>
  Object.keys(variants).filter(
    name => name !== 'cocm' && (contributions !== null || variantFor(name).needs === 'tallies'),
  )

const averageOf = ({ tallies }: Round): bigint =>
  tallies.reduce((sum, { contributed }) => sum + contributed, 0n) / BigInt(Math.max(1, tallies.length))
