/** A rail may run its own gauges, so no member of an index may make its cover pay alone. */
import { findMemberStep } from '@nexus/evidence/indices/step'
import { inputError } from '@nexus/kit/errors'
import { type Formula, payoutAt } from '@nexus/kit/formula'
import type { Window } from '@nexus/kit/observation'
import { parseExact } from '../../../../oracles/models/expression/exact.ts'
import { listNodes, type Node } from '../../../../oracles/models/expression/syntax.ts'
import { readsOtherYears } from '../../../../oracles/models/expression/v2/check.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { decide } from '../../../../oracles/models/expression/v3/decide.ts'
import { format } from '../../../../oracles/shared/decimal.ts'
import { seasonDays } from '../backtest/season.ts'
import type { Design } from '../design/design.ts'
import { compile, sealed, toWindow } from '../sheet/rule.ts'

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
          if (paysThroughout(formula, findRange(withValue(rule, step, value), window)))
            throw refuse(
              `one member could trigger it: with "${step.label}" at ${Number(value)}, it pays whatever the others publish. Move the start of "pays" beyond that member's weight, or lower the weight`,
            )
      }
    }
  }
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

/** The rule with a number in the place of a step. */
function withValue(rule: Rule, step: Node, text: string): Rule {
  const [types, constants] = [new Map(rule.types), new Map(rule.constants)]
  const replaced = new Map<Node, Node>()
  function replace(node: Node): Node {
    const known = replaced.get(node)
    if (known || (node !== step && node.kind !== 'call')) return known ?? node
    const copy: Node =
      node !== step && node.kind === 'call'
        ? { ...node, args: node.args.map(replace) }
        : { kind: 'number', at: node.at, text, unit: '' }
    const type = types.get(node)
    if (type) types.set(copy, type)
    constants.set(copy, node === step ? [parseExact(text)] : [])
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

/** The payout is monotone between knots, so its minimum is at a knot, beside one, or at an end of the range. */
const paysThroughout = (formula: Formula, [low, high]: readonly [bigint, bigint]): boolean =>
  [low, high, ...formula.knots.flatMap(({ x }) => [x - 1n, x, x + 1n])]
    .filter(x => x >= low && x <= high)
    .every(x => payoutAt(formula, x).payoutWad > 0n)
