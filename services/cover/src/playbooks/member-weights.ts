/** A rail may run its own gauges, so no member of an index may make its cover pay alone. */
import { findMemberStep } from '@nexus/evidence/indices/step'
import { withVersions } from '@nexus/evidence/packs/versions'
import { inputError } from '@nexus/kit/errors'
import { type Formula, payoutAt } from '@nexus/kit/formula'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { Data } from '../../../../oracles/models/expression/data.ts'
import { parseExact } from '../../../../oracles/models/expression/exact.ts'
import { listNodes, type Node } from '../../../../oracles/models/expression/syntax.ts'
import { readsOtherYears } from '../../../../oracles/models/expression/v2/check.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { decide } from '../../../../oracles/models/expression/v3/decide.ts'
import { readDataOf } from '../../../../oracles/models/expression/versions.ts'
import { format } from '../../../../oracles/shared/decimal.ts'
import { type Season, seasonDays, seasonsWithin } from '../backtest/season.ts'
import type { Study } from '../backtest/study.ts'
import type { Design } from '../design/design.ts'
import { readPast } from '../sheet/past.ts'
import { compile, sealed, toWindow } from '../sheet/rule.ts'
import { EXPRESSION } from '../sheet/schema.ts'
import { findSpan } from '../sheet/seasons.ts'

/** A leap year has the longest seasons, and so the widest ranges. */
const YEARS = [2003, 2004]
/** It stands for the end of a range that has none. */
const FAR = 10n ** 15n
const STEP_DECIMALS = 6

const refuse = (problem: string) => inputError('bad-playbook', problem)

/** @throws NexusError `bad-playbook` if a member has no step of its own, or if the cover pays on one member's word */
export function requireJointTrigger({ phases }: Design): void {
  for (const { params, formula, season } of phases) {
    const rule = { ...compile(params), payout: null, table: null }
    if (listNodes(rule.root).some(readsOtherYears))
      throw refuse("normal, years and spi cannot read members' evidence: write the normal into the index as a number")
    for (const variable of rule.variables.keys()) {
      const step = requireStep(rule, variable)
      for (const window of YEARS.map(year => toWindow(seasonDays(season, year)))) {
        const [low, high] = findRange({ ...rule, root: step, decimals: STEP_DECIMALS }, window)
        for (const value of [high, low].map(end => format(end, STEP_DECIMALS)))
          if (
            listPayouts(formula, findRange(withValues(rule, new Map([[step, value]])), window)).every(wad => wad > 0n)
          )
            throw refuse(
              `one member could trigger it: with "${step.label}" at ${Number(value)}, it pays whatever the others publish. Move the start of "pays" beyond that member's weight, or lower the weight`,
            )
      }
    }
  }
}

/**
 * The others rarely have their extremes, so this check takes each of them at its median season, and the member anywhere in its range.
 * @throws NexusError `bad-playbook`
 */
export async function requireJointTriggerInPast(study: Study): Promise<void> {
  const { sheet, phases, versions } = study.design
  if (!sheet) throw new Error(`the index of ${study.file} has no term sheet`)
  const catalogue = withVersions(study.catalogue, versions)
  const { dataset, series } = await readPast(study, catalogue, sheet)
  const past = { coverage: dataset.coverage, series, observations: dataset.observations }
  for (const { params, formula, season } of phases) {
    const rule = { ...compile(params), payout: null, table: null }
    const data = sealed(() => readDataOf(catalogue.model(EXPRESSION).version, rule, past))
    const steps = [...rule.variables.keys()].map(variable => requireStep(rule, variable))
    const pasts = steps.map(step => ({ step, values: listPastValues(rule, step, data, season) }))
    const windows = YEARS.map(year => toWindow(seasonDays(season, year)))
    // An even number of seasons has two in the middle.
    for (const step of steps)
      for (const round of [Math.floor, Math.ceil]) {
        const others = pasts.filter(one => one.step !== step)
        const medians = new Map(others.map(one => [one.step, `${one.values[round((one.values.length - 1) / 2)]}`]))
        const usual = withValues(rule, medians)
        if (windows.flatMap(window => listPayouts(formula, findRange(usual, window))).every(wad => wad === 0n)) continue
        const stated = [...medians].map(([{ label }, value]) => `"${label}" at ${Number(value)}`).join(', ')
        throw refuse(
          `one member could trigger it: "${step.label}" can make it pay while the others have their median season (${stated}). Move the start of "pays" beyond that member's weight, or lower the weight`,
        )
      }
  }
}

/** The values of a member's step in the past seasons that decide it, lowest first. */
function listPastValues(rule: Rule, step: Node, data: Data, season: Season): string[] {
  const { from, to } = findSpan(data)
  const seasons = from < to ? seasonsWithin(season, Math.floor(from / DAY), Math.ceil(to / DAY)) : []
  const values = seasons.flatMap(days => {
    const { low, high } = sealed(() => decide({ ...rule, root: step, decimals: STEP_DECIMALS }, data, toWindow(days)))
    return low !== null && low === high ? low : []
  })
  if (values.length > 0) return values.sort((a, b) => Number(a - b)).map(value => format(value, STEP_DECIMALS))
  throw refuse(`"${step.label}" has no value in any past season: give its signal the member's table as its "history"`)
}

function requireStep({ root }: Rule, variable: string): Node {
  const step = findMemberStep(root, variable)
  if (step) return step
  throw refuse(
    `${variable} must enter the index through one named step that has its weight, such as { "name": "north", "formula": "40 * (sum(${variable}) < 100)" }. The last step joins those of the members`,
  )
}

/** Without data, the model gives all that the variables' bounds allow, in units of the last decimal. */
function findRange(rule: Rule, window: Window): [bigint, bigint] {
  const { low, high } = sealed(() => decide(rule, { source: new Map(), gauges: [], fallback: new Map() }, window))
  return [low ?? -FAR, high ?? FAR]
}

/** The rule with numbers in the place of some steps. */
function withValues(rule: Rule, values: ReadonlyMap<Node, string>): Rule {
  const [types, constants] = [new Map(rule.types), new Map(rule.constants)]
  const replaced = new Map<Node, Node>()
  function replace(node: Node): Node {
    const known = replaced.get(node)
    const text = values.get(node)
    if (known || (text === undefined && node.kind !== 'call')) return known ?? node
    const copy: Node =
      text === undefined && node.kind === 'call'
        ? { ...node, args: node.args.map(replace) }
        : { kind: 'number', at: node.at, text: `${text}`, unit: '' }
    const type = types.get(node)
    if (type) types.set(copy, type)
    constants.set(copy, text === undefined ? [] : [parseExact(text)])
    replaced.set(node, copy)
    return copy
  }
  const root = replace(rule.root)
  const branches = rule.branches.flatMap(branch => {
    const copy = replaced.get(branch)
    return copy?.kind === 'call' ? copy : []
  })
  return { ...rule, root, types, constants, branches }
}

/** The payout is monotone between knots, so its extremes are at a knot, beside one, or at an end of the range. */
const listPayouts = (formula: Formula, [low, high]: readonly [bigint, bigint]): bigint[] =>
  [low, high, ...formula.knots.flatMap(({ x }) => [x - 1n, x, x + 1n])]
    .filter(x => x >= low && x <= high)
    .map(x => payoutAt(formula, x).payoutWad)
