/** Reads what is particular to a term sheet: its variables, and the index and payout of each phase. */

import { NexusError } from '@nexus/kit/errors'
import type { Formula } from '@nexus/kit/formula'
import { canPayEarly, checkPeriod } from '../../../../oracles/models/expression/design.ts'
import { formatPayout } from '../../../../oracles/models/expression/payout.ts'
import type { Rule } from '../../../../oracles/models/expression/rule.ts'
import { listVariables, type Node } from '../../../../oracles/models/expression/syntax.ts'
import { parseExpression } from '../../../../oracles/models/expression/v2/syntax.ts'
import { readFirstRule } from '../../../../oracles/models/expression/versions.ts'
import { unitNamed } from '../../../../oracles/shared/guards/units.ts'
import type { IndexUnit } from '../backtest/pays.ts'
import { type Season, seasonDays } from '../backtest/season.ts'
import type { DesignIndex } from '../design/phase.ts'
import { refuse } from '../design/problems.ts'
import type { Written, WrittenPhase } from '../design/schema.ts'
import { datasetOfFile } from '../design/slug.ts'
import { capitalise, indexWords } from './feed-words.ts'
import { inLocalTime, requireUtcOffset, zoneParams } from './local-time.ts'
import { compile, sealed, toWindow } from './rule.ts'
import { EXPRESSION, indexText, isExpression, type Sheet, type Variable } from './schema.ts'
import { expandSeries, SERIES_INDEX } from './series-index.ts'
import { expandModel } from './simple-models.ts'
import { namingSteps, stepParams } from './steps.ts'
import { findVariable, USUAL_VARIABLES, variableParams } from './variables.ts'

export interface SheetIndex {
  index: DesignIndex
  params: Readonly<Record<string, string>>
  variables: Sheet['variables']
  /** What payout rules may name. The first version called a per cent of normal "mm", and stored rules say so. */
  ruleUnit: IndexUnit
  /** The settings that are parameters of a simple model. The others say how the history is read. */
  taken: readonly string[]
}

/** @throws NexusError `bad-design`, `bad-expression`, `bad-param` */
export function readSheetIndex(
  design: Pick<Written, 'index' | 'settings' | 'variables' | 'peril' | 'utcOffset'>,
  phase: Pick<WrittenPhase, 'index' | 'decimals' | 'tolerance' | 'peril'>,
): SheetIndex {
  const written = phase.index ?? design.index
  const simple = isExpression(written) ? null : expandName(indexText(written), design)
  const expression = simple?.expression ?? indexText(written)
  const ofSteps = stepParams(written)
  const names = namingSteps(written, () => sealed(() => listVariables(parseExpression(expression))))
  const variables = names.map(name => [name, inLocalTime(requireVariable(name, design.variables), design)] as const)
  const peril = phase.peril ?? design.peril
  const stated = {
    expression,
    ...Object.fromEntries(variables.flatMap(entry => variableParams(...entry))),
    ...ofSteps,
    ...zoneParams(design),
    ...(peril && { peril }),
  }
  const rule = advisingOnUnits(variables, () => namingSteps(written, () => compile(stated)))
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
    ruleUnit: { unit: simple?.unit ?? readFirstRule(stated)?.unit ?? unit, decimals },
    taken: simple?.taken ?? [],
  }
}

const expandName = (name: string, { settings, variables }: Pick<Written, 'settings' | 'variables'>) =>
  name === SERIES_INDEX ? expandSeries(settings, variables) : expandModel(name, settings)

/** A formula in °F meets a variable that is in °C by default, whatever its file has. */
function advisingOnUnits<T>(variables: readonly (readonly [string, Variable])[], read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    const [a, b] = (/the units differ: (\S+) and ([^\s.]+)/.exec(error.message) ?? [])
      .slice(1)
      .map(unit => unitNamed(unit))
    if (!a || !b || a.dimension !== b.dimension) throw error
    const namesIn = (wanted: string) =>
      variables.flatMap(([name, { unit = '' }]) => (unitNamed(unit)?.name === wanted ? [name] : []))
    const [from, to] = namesIn(a.name).length > 0 ? ([a, b] as const) : ([b, a] as const)
    const fields = namesIn(from.name).map(name => `"${name}": { "unit": "${to.name}" }`)
    if (fields.length > 0) error.message += `. To compute in ${to.name}, write "variables": { ${fields.join(', ')} }`
    throw error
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
  if (rule.types.get(node)?.isCondition || ['count', 'runs', 'first', 'last'].includes(node.name)) return true
  return ['+', '-', '*', 'sum', 'min', 'max', 'where'].includes(node.name) && node.args.every(arg => isWhole(rule, arg))
}

const COMMON_AND_LEAP_YEARS = [2002, 2003, 2004]

/** @throws NexusError if the expression reads beyond the season, or the season splits a period of its calendar */
export function requireFit({ params }: SheetIndex, season: Season): void {
  for (const year of COMMON_AND_LEAP_YEARS)
    sealed(() => checkPeriod(compile(params), toWindow(seasonDays(season, year))))
}

/** It is certain once the day has come. Released designs on it pay at the end, so paying early is no default. */
const isFirstDay = ({ root }: Rule): boolean => root.kind === 'call' && root.name === 'first'

/** The model must know the payout, to tell which gaps matter. */
export function withPayout({ index, params }: SheetIndex, { knots }: Formula, early: boolean | undefined) {
  const all = { ...params, payout: formatPayout(knots, index.decimals) }
  const isPossible = canPayEarly(compile(all))
  if (early && !isPossible && !isFirstDay(compile(all)))
    throw refuse('early: remove it, because later days can lower the payout of this index')
  return { index, params: all, isEarly: early ?? isPossible, ...(params['peril'] && { peril: params['peril'] }) }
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
  for (const { params } of indexes) requireUtcOffset(params)
  const metric = written.gauges?.metric
  if (metric && !Object.values(variables).some(({ quantity, calendar }) => quantity === metric && calendar === 'day'))
    throw refuse(`gauges: they give ${metric} by the day, and no variable has that quantity and calendar`)
  requireTables(written, Object.keys(variables))
  const ofSeries = written.index === SERIES_INDEX ? written.settings['maxMissing'] : undefined
  if (ofSeries !== undefined && !/^\d+$/.test(`${ofSeries}`))
    throw refuse('settings: maxMissing must be a whole number')
  const maxFilled = ofSeries === undefined ? missingDays : Number(ofSeries)
  return { variables, gaps: { maxFilled, ...written.gaps }, language: written.language ?? 'en' }
}

function requireTables({ tables, station, places }: Written, names: readonly string[]): void {
  if (tables === undefined) return
  const unused = Object.keys(tables).find(name => !names.includes(name))
  if (unused) throw refuse(`tables: no index uses "${unused}": correct its name, or remove it`)
  if (places !== undefined) throw refuse('tables: remove them, or "places": they can only measure one place')
  const files = new Set([station ?? [], Object.values(tables).map(({ history }) => history)].flat())
  if (new Set([...files].map(datasetOfFile)).size < files.size)
    throw refuse('tables: operators know a table by the name of its file, so give the histories different names')
}
