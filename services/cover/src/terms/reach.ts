import type { Formula } from '@nexus/kit/formula'
import { mostPayoutWad } from './most.ts'

/** Where a formula begins to pay, and from where on it pays the most. */
export interface Reach {
  trigger: bigint
  exit: bigint
}

/** Whether a formula pays for little of what the index measures. */
export const paysForLess = ({ knots }: Formula): boolean => (knots[0]?.below ?? 0n) > (knots.at(-1)?.above ?? 0n)

/** A formula that pays on both sides is described by the side that pays more. */
export function reachOf(formula: Formula): Reach {
  const { knots } = formula
  const [first] = knots
  const last = knots.at(-1) ?? first
  const most = mostPayoutWad(formula)
  const isLess = paysForLess(formula)
  // as if all formulas paid for more
  const ordered = isLess
    ? knots.map(({ x, below, at, above }) => ({ x, below: above, at, above: below })).reverse()
    : knots
  const trigger = ordered.find(({ at, above }, n) => at + above + (ordered[n + 1]?.below ?? 0n) > 0n) ?? first
  const exit = ordered.find(({ below, at, above }) => [below, at, above].includes(most)) ?? last
  return { trigger: trigger.x, exit: exit.x }
}
