/** Reads the parameters of the model. */
import { parseDay } from '../../../shared/calendar.ts'
import { readParams } from '../../../shared/params.ts'
import { partsOf } from '../../../shared/parts.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import { parseExact } from '../exact.ts'
import { DEFAULT_DECIMALS, MAX_VARIABLES } from '../rule.ts'
import { COMPARISONS, errorAt, listNodes, listVariables, type Node, wordArgument } from '../syntax.ts'
import { readsOtherYears } from '../v2/check.ts'
import { MAX_PERIL_LENGTH, type Rule } from '../v2/rule.ts'
import { listSteps, readLine, readStatements } from '../v2/steps.ts'
import { parse } from '../v2/syntax.ts'
import { readKnots, readTable } from '../v2/table.ts'
import { readVariable } from '../variables.ts'
import { checkTypes } from './check.ts'

const SETTINGS = [
  ...['expression', 'unit', 'decimals', 'peril', 'payout', 'table', 'tableDecimals', 'tableUnit'],
  ...['maxFilled', 'gapDays', 'lastDay', 'tolerance', 'zoneMinutes', 'preliminary'],
]

const refuse = (param: string, problem: string) => new Refusal('bad-param', `${param} ${problem}`, { param })

/** @throws Refusal */
export function readRule(params: Params): Rule {
  const parts = partsOf(params)
  const read = readParams(parts.get('') ?? {}, SETTINGS)
  const text = read.text('expression')
  const parsed = parse(text)
  const { root, definitions } = parsed
  const { units, sentences } = readStatements(definitions, parts)
  const stated = [...parts].flatMap(([name, own]) =>
    name === '' || definitions.has(name) ? [] : [[name, readVariable(name, own)] as const],
  )
  const types = checkTypes(text, parsed, new Map(stated), units)
  const names = listVariables(root)
  if (names.length === 0 || names.length > MAX_VARIABLES) throw errorAt(text, 0, `use 1 to ${MAX_VARIABLES} variables`)
  const variables = new Map(stated.filter(([name]) => names.includes(name)))

  const extremes = listNodes(root)
    .filter(node => isExtreme(node, types))
    .flatMap(listVariables)
  const fillable = new Set(names.filter(name => !extremes.includes(name)))
  for (const { name, fill } of variables.values())
    if (fill.length > 0 && !fillable.has(name))
      throw refuse(`${name}.fill`, 'would hide a spell, an extreme or an event behind a mean: leave it out')

  const decimals = read.integer('decimals', { min: 0, max: 9, fallback: DEFAULT_DECIMALS })
  const payout = read.text('payout', '') === '' ? null : readKnots('payout', read.text('payout'), decimals)
  const lastDay = read.text('lastDay', '')
  if (lastDay !== '' && (payout === null || parseDay(`2000-${lastDay}`) === null))
    throw refuse('lastDay', 'must be a day such as 06-30, and needs payout')
  const preliminary = read.text('preliminary', 'unknown')
  if (!['unknown', 'counts'].includes(preliminary)) throw refuse('preliminary', 'must be unknown or counts')
  const table = readTable(read, payout, decimals, types.get(root)?.unit ?? '')
  return {
    text,
    steps: listSteps(parsed, types, sentences),
    peril: readLine('peril', read.text('peril', ''), MAX_PERIL_LENGTH),
    table,
    root,
    variables,
    types,
    constants: new Map(listNodes(root).map(node => [node, listLiterals(node).map(parseExact)])),
    unit: table ? '%' : (types.get(root)?.unit ?? ''),
    decimals,
    payout,
    fillable,
    maxFilled: read.integer('maxFilled', { min: 0, max: 1_000, fallback: 0 }),
    gapDays: read.integer('gapDays', { min: 0, max: 150, fallback: 30 }),
    lastDay,
    tolerance: parseExact(read.decimal('tolerance', { min: 0, max: 1e12, places: 9, fallback: '0' })),
    zoneSeconds: 60 * read.integer('zoneMinutes', { min: -840, max: 840, fallback: 0 }),
    countsPreliminary: preliminary === 'counts',
    branches: listNodes(root, call => !readsOtherYears(call)).flatMap(node =>
      node.kind === 'call' && ['first', 'last', 'runs'].includes(node.name) ? [node] : [],
    ),
  }
}

const listLiterals = (node: Node): readonly string[] =>
  node.kind === 'number' ? [node.text] : node.kind === 'list' ? node.items : []

function isExtreme(node: Node, types: Rule['types']): boolean {
  const type = types.get(node)
  // The mean of a yearly value would stand in for the loss itself.
  if (node.kind !== 'call') return type?.calendar === 'event' || type?.calendar === 'year'
  const { name, args } = node
  if (COMPARISONS.includes(name)) return type?.shape !== 'number'
  if (name === 'rolling' || name === 'resample') return ['min', 'max'].includes(wordArgument(node, 2))
  return ['nlargest', 'nsmallest'].includes(name) || (['min', 'max'].includes(name) && args.length === 1)
}
