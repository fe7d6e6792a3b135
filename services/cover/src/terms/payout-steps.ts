import { type Formula, payoutAt } from '@nexus/kit/formula'

/** Every index value from `from` to `to`, both included, pays `payoutWad`. Null is an open end. */
export interface PayoutStep {
  from: bigint | null
  to: bigint | null
  payoutWad: bigint
}

/** A formula as a short table, in ascending order. A slope is shown by examples, so the table can have gaps. */
export function payoutSteps(formula: Formula): PayoutStep[] {
  const { knots } = formula
  const steps: PayoutStep[] = [{ from: null, to: knots[0].x - 1n, payoutWad: knots[0].below }]
  function add(from: bigint, to: bigint | null): void {
    if (to !== null && to < from) return
    const { payoutWad } = payoutAt(formula, from)
    const last = steps.at(-1)
    if (last?.to === from - 1n && last.payoutWad === payoutWad) last.to = to
    else steps.push({ from, to, payoutWad })
  }
  for (const [n, { x, above }] of knots.entries()) {
    const next = knots[n + 1]
    add(x, x)
    if (!next) add(x + 1n, null)
    else if (above === next.below) add(x + 1n, next.x - 1n)
    else for (const example of examplesBetween(x, next.x, knots.length > 2 ? [2n] : [1n, 2n, 3n])) add(example, example)
  }
  return steps
}

/** Round values near the given quarters of a range, without its ends. */
function examplesBetween(from: bigint, to: bigint, quarters: readonly bigint[]): Set<bigint> {
  const unit = 10n ** BigInt(Math.max(0, `${to - from}`.length - 3))
  const values = quarters.map(quarter => ((from + ((to - from) * quarter) / 4n) / unit) * unit)
  return new Set(values.filter(value => from < value && value < to))
}
