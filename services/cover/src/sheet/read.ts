/** Reads what is particular to a term sheet: its variables, and the index and payout of each phase. */
import { canPayEarly, checkPeriod } from '../../../../oracles/models/expression/design.ts'
import { formatPayout } from '../../../../oracles/models/expression/payout.ts'
import type { Rule } from '../../../../oracles/models/expression/rule.ts'
import { listVariables, type Node, parseExpression } from '../../../../oracles/models/expression/syntax.ts'
import { type Season, seasonDays } from '../backtest/season.ts'
import type { DesignIndex } from '../design/phase.ts'
import { refuse } from '../design/problems.ts'
import type { Written, WrittenPhase } from '../design/schema.ts'
import type { Formula } from '../terms/formula.ts'
import { capitalise, indexWords } from './feed-words.ts'
import { compile, sealed, toWindow } from './rule.ts'
import { EXPRESSION, isExpression, type Sheet, type Variable } from './schema.ts'
import { expandModel } from './simple-models.ts'
import { findVariable, USUAL_VARIABLES, variableParams } from './variables.ts'

export interface SheetIndex {
  index: DesignIndex
  params: Readonly<Record<string, string>>
  variables: Sheet['variables']
  /** The settings that are parameters of a simple model. The others say how the history is read. */
  taken: readonly string[]
}

/** @throws NexusError `bad-design`, `bad-expression`, `bad-param` */
export function readSheetIndex(
  design: Pick<Written, 'index' | 'settings' | 'variables'>,
  phase: Pick<WrittenPhase, 'index' | 'decimals' | 'tolerance'>,
): SheetIndex {
  const text = phase.index ?? design.index
  const simple = isExpression(text) ? null : expandModel(text, design.settings)
  const expression = simple?.expression ?? text
  const names = sealed(() => listVariables(parseExpression(expression)))
  const variables = names.map(name => [name, requireVariable(name, design.variables)] as const)
  const stated = { expression, ...Object.fromEntries(variables.flatMap(entry => variableParams(...entry))) }
  const rule = compile(stated)
  const decimals = phase.decimals ?? simple?.decimals ?? (isWhole(rule, rule.root) ? 0 : rule.decimals)
  const unit = simple?.unit ?? rule.unit
  return {
    index: { model: EXPRESSION, title: capitalise(indexWords(stated, 'en')), unit, decimals },
    params: {
      ...stated,
      decimals: `${decimals}`,
      ...(unit && { unit }),
      ...(phase.tolerance && { tolerance: phase.tolerance }),
    },
    variables: Object.fromEntries(variables),
    taken: simple?.taken ?? [],
  }
}

function requireVariable(name: string, declared: Written['variables']): Variable {
  const variable = findVariable(name, declared)
  if (variable !== null) return variable
  const known = Object.keys({ ...declared, ...USUAL_VARIABLES }).join(', ')
  throw refuse(
    `index: unknown variable "${name}". Use one of: ${known}; or add "variables": { "${name}": { "unit": "…", "calendar": "day" } }`,
  )
}

/** Whether it has only whole values, as a count has. */
function isWhole(rule: Rule, node: Node): boolean {
  if (node.kind !== 'call') return node.kind === 'number' && !node.text.includes('.')
  if (rule.types.get(node)?.isCondition || ['count', 'runs', 'first'].includes(node.name)) return true
  return ['+', '-', '*', 'sum', 'min', 'max', 'where'].includes(node.name) && node.args.every(arg => isWhole(rule, arg))
}

const COMMON_AND_LEAP_YEARS = [2002, 2003, 2004]

/** @throws NexusError if the expression reads beyond the season, or the season splits a period of its calendar */
export function requireFit({ params }: SheetIndex, season: Season): void {
  for (const year of COMMON_AND_LEAP_YEARS)
    sealed(() => checkPeriod(compile(params), toWindow(seasonDays(season, year))))
}

/** The model must know the payout, to tell which gaps matter. */
export function withPayout({ index, params }: SheetIndex, { knots }: Formula, early: boolean | undefined) {
  const all = { ...params, payout: formatPayout(knots, index.decimals) }
  const isPossible = canPayEarly(compile(all))
  if (early && !isPossible) throw refuse('early: remove it, because later days can lower the payout of this index')
  return { index, params: all, isEarly: early ?? isPossible }
}

/** @param missingDays what the design accepts in the words of the simple models. @throws NexusError `bad-design` */
export function readSheet(written: Written, indexes: readonly SheetIndex[], missingDays: number | undefined): Sheet {
  const variables: Sheet['variables'] = Object.fromEntries(indexes.flatMap(one => Object.entries(one.variables)))
  const unused = Object.keys(written.variables ?? {}).find(name => !Object.hasOwn(variables, name))
  if (unused) throw refuse(`variables: no index uses "${unused}": correct its name, or remove it`)
  if (written.starts !== undefined)
    throw refuse(
      'starts: remove it, and give each season its dates. A term sheet finds the start in its index: "s = first(rolling(rain, 3, sum) >= 25, 40); sum(slice(rain, where(s > 0, s, 40) + 3, 30))" is the rain of the 30 days after 25 mm in 3 days',
    )
  const metric = written.gauges?.metric
  if (metric && !Object.values(variables).some(({ quantity, calendar }) => quantity === metric && calendar === 'day'))
    throw refuse(`gauges: they give ${metric} by the day, and no variable has that quantity and calendar`)
  return { variables, gaps: { maxFilled: missingDays, ...written.gaps }, language: written.language ?? 'en' }
}
