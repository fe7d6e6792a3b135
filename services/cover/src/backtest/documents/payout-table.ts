import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import type { Design, DesignPhase } from '../../design/design.ts'
import { phaseIndex } from '../../design/phase.ts'
import { partsOf } from '../../terms/trigger.ts'
import { payoutOf } from '../backtest.ts'
import { moneyText } from '../money.ts'

/** Examples on a slope, beside its ends. */
const EXAMPLES = 4

/** The payouts of a phase, for people: each level, and some examples where it pays in proportion. */
export function payoutTable(design: Design, phase: DesignPhase): [when: string, payout: string][] {
  const index = phaseIndex(design, phase)
  const number = (x: bigint) => trimDecimal(unscaleDecimal(x, index.decimals))
  const paid = (x: bigint) => {
    const { assets } = payoutOf(phase, x)
    return assets === 0n ? 'nothing' : moneyText(assets, phase.limit)
  }
  const one = 10n ** BigInt(index.decimals)
  return partsOf(phase.formula).flatMap(({ from, to, first, last }): [string, string][] => {
    if (from === undefined)
      return [[to === undefined ? 'always' : `${number(to)} ${index.unit} or less`, paid(to ?? 0n)]]
    if (to === undefined) return [[`${number(from)} ${index.unit} or more`, paid(from)]]
    if (from === to) return [[`${number(from)} ${index.unit}`, paid(from)]]
    if (first === last) return [[`${number(from)} to ${number(to)} ${index.unit}`, paid(from)]]
    const steps = Array.from(
      { length: EXAMPLES - 1 },
      (_, n) => from + ((to - from) * BigInt(n + 1)) / BigInt(EXAMPLES),
    )
    const rounded = steps.map(x => (to - from > 10n * one ? (x / one) * one : x))
    return rounded.map(x => [`${number(x)} ${index.unit}`, paid(x)])
  })
}
