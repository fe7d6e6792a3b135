/** A phase's rule of payout as a few steps, and in words: in per cent before a sale, and in her own money after it. */

import { payoutSteps } from '@nexus/cover/terms/payout-steps'
import { type Trigger, triggerOf } from '@nexus/cover/terms/threshold'
import { partsOf } from '@nexus/cover/terms/trigger'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { type Formula, payoutAt } from '@nexus/kit/formula'
import type { Voice } from '../../formats/sms/phrases.ts'
import { localMoney } from '../../formats/sms/text.ts'
import { payoutAmount } from '../local-currency/amounts.ts'
import type { PayoutRule, RuleStep } from '../offers/records.ts'

export interface Curve {
  formula: Formula
  unit: string
}

/** A sum insured that is promised in her currency. */
export interface OwnSum {
  sumAmount: bigint
  currency: string
}

/** Of a longer table, a phone gets the first and the last step. Her schedule has all. */
export const MAX_PHONE_STEPS = 6

const paysLow = (kind: Trigger['kind']): boolean => kind === 'below' || kind === 'up-to'

export const toDecimal = ({ formula }: Curve, x: bigint): string => trimDecimal(unscaleDecimal(x, formula.xDecimals))

function listPoints(formula: Formula, trigger: Trigger): { x: bigint; wad: bigint; isJump: boolean }[] {
  if (trigger.kind === 'other')
    return payoutSteps(formula).flatMap(({ from, to, payoutWad }) =>
      [...new Set([from, to])].flatMap(x => (x === null ? [] : { x, wad: payoutWad, isJump: false })),
    )
  const parts = partsOf(formula).filter(({ first, last }) => first + last > 0n)
  const outwards = paysLow(trigger.kind)
    ? parts.toReversed().map(({ from, to, first, last }) => ({ from: to, to: from, first: last, last: first }))
    : parts
  const points: ReturnType<typeof listPoints> = []
  for (const { from = trigger.x, to = from, first, last } of outwards) {
    const before = points.at(-1)
    const isLevel = first === last
    if (before?.wad !== first || (!isLevel && before.x !== from))
      points.push({ x: before ? from : trigger.x, wad: first, isJump: isLevel })
    if (isLevel) continue
    // Where a slope ends in a jump, its last index is the one before.
    const end = payoutAt(formula, to).payoutWad === last ? to : to + (to > from ? -1n : 1n)
    points.push({ x: end, wad: payoutAt(formula, end).payoutWad, isJump: false })
  }
  return points
}

/** @param ofWhole turns the curve's payout into a part of the whole sum insured */
export function toRule(curve: Curve, ofWhole: (wad: bigint) => bigint): PayoutRule {
  const trigger = triggerOf(curve.formula)
  const steps = listPoints(curve.formula, trigger).map(({ x, wad, isJump }) => ({
    value: toDecimal(curve, x),
    payoutWad: ofWhole(wad),
    isJump,
  }))
  return { kind: trigger.kind, unit: curve.unit, steps }
}

export function indexText(voice: Voice, decimal: string, unit: string): string {
  const value = localMoney(voice.language, decimal)
  return unit === 'days' ? voice.say('days', { value }) : `${value} ${unit === 'percent' ? '%' : unit}`.trim()
}

const BASIS_POINT_WAD = 10n ** 14n

/** An amount is rounded down, as her payout is. A percentage is rounded to two decimals, half up. */
export function shareText(voice: Voice, payoutWad: bigint, own?: OwnSum): string {
  if (own) return voice.money(payoutAmount(own.sumAmount, payoutWad), own.currency)
  const percent = trimDecimal(unscaleDecimal((payoutWad + BASIS_POINT_WAD / 2n) / BASIS_POINT_WAD, 2))
  return `${localMoney(voice.language, percent)}%`
}

/** Gives a text such as "pays at 11 days or more (3,500 XOF), 15,000 XOF at 15 days or more". */
export function ruleText(voice: Voice, { kind, unit, steps }: PayoutRule, own?: OwnSum, maxSteps = Infinity): string {
  function stepText({ value, payoutWad, isJump }: RuleStep): string {
    const at = { value: indexText(voice, value, unit) }
    return voice.say('amountAt', {
      money: shareText(voice, payoutWad, own),
      value: isJump ? voice.say(paysLow(kind) ? 'orLess' : 'orMore', at) : at.value,
    })
  }
  const [first, ...more] = steps
  if (kind === 'other' || !first) return steps.map(stepText).join(', ')
  const start = voice.say(kind, { value: indexText(voice, first.value, unit) })
  const share = shareText(voice, first.payoutWad, own)
  const needsShare = first.payoutWad > 0n && (more.length > 0 || share !== '100%')
  const shown = steps.length > maxSteps ? more.slice(-1) : more
  return [needsShare ? `${start} (${share})` : start, ...shown.map(stepText)].join(', ')
}
