/** Reads the parameters of the model. */
import { parseDay } from '../../shared/calendar.ts'
import { readParams } from '../../shared/params.ts'
import { partsOf } from '../../shared/parts.ts'
import { Refusal } from '../../shared/refusal.ts'
import type { Params } from '../../types.ts'
import { checkTypes, readsOtherYears, type Type } from './check.ts'
import { type Exact, parseExact } from './exact.ts'
import { type Payout, readPayout } from './payout.ts'
import {
  type Call,
  COMPARISONS,
  errorAt,
  listNodes,
  listVariables,
  type Node,
  parseExpression,
  wordArgument,
} from './syntax.ts'
import { readVariable, type Variable } from './variables.ts'

export const DEFAULT_DECIMALS = 2
export const MAX_VARIABLES = 8

export interface Rule {
  text: string
  root: Node
  /** Those that the expression uses. */
  variables: ReadonlyMap<string, Variable>
  types: ReadonlyMap<Node, Type>
  /** The values of each number and list. */
  constants: ReadonlyMap<Node, readonly Exact[]>
  /** Of the index; empty if it has none. */
  unit: string
  decimals: number
  payout: Payout | null
  /** The variables that no spell or extreme depends on. */
  fillable: ReadonlySet<string>
  maxFilled: number
  gapDays: number
  /** `MM-DD`; empty if every window is a whole season. */
  lastDay: string
  tolerance: Exact
  zoneSeconds: number
  countsPreliminary: boolean
  /** The calls of `first` and `runs` in this season, inner ones first. Their few outcomes can be tried one by one. */
  branches: readonly Call[]
}

const SETTINGS = 'expression unit payout maxFilled gapDays lastDay tolerance zoneMinutes preliminary decimals'.split(
  ' ',
)

const refuse = (param: string, problem: string) => new Refusal('bad-param', `${param} ${problem}`, { param })

/** @throws Refusal */
export function readRule(params: Params): Rule {
  const parts = partsOf(params)
  const read = readParams(parts.get('') ?? {}, SETTINGS)
  const text = read.text('expression')
  const root = parseExpression(text)
  const stated = [...parts].flatMap(([name, own]) => (name === '' ? [] : [[name, readVariable(name, own)] as const]))
  const types = checkTypes(text, root, new Map(stated))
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
  const payout = read.text('payout', '') === '' ? null : readPayout(read.text('payout'), decimals)
  const lastDay = read.text('lastDay', '')
  if (lastDay !== '' && (payout === null || parseDay(`2000-${lastDay}`) === null))
    throw refuse('lastDay', 'must be a day such as 06-30, and needs payout')
  const preliminary = read.text('preliminary', 'unknown')
  if (!['unknown', 'counts'].includes(preliminary)) throw refuse('preliminary', 'must be unknown or counts')
  return {
    text,
    root,
    variables,
    types,
    constants: new Map(listNodes(root).map(node => [node, listLiterals(node).map(parseExact)])),
    unit: types.get(root)?.unit ?? '',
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
      node.kind === 'call' && ['first', 'runs'].includes(node.name) ? [node] : [],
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
