/** The wording that follows from a feed alone, so a page can show it without trusting the seller. */

import type { Params } from '@nexus/kit/observation'
import { readRule } from '../../../../oracles/models/expression/rule.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { type Formula, payoutAt } from '../terms/formula.ts'
import { type Language, quantityText, sentence } from './language.ts'
import { describeExpression } from './phrases.ts'

/** The expression itself stands in where words cannot. */
export function indexWords(params: Params, language: Language): string {
  try {
    return describeExpression(readRule(params), language) ?? `${params['expression']}`
  } catch (error) {
    if (error instanceof Refusal) return `${params['expression']}`
    throw error
  }
}

export const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

export function gaugeWords(count: number, lastsMinutes: number, language: Language): string[] {
  return [
    ...(count < 2 ? [] : [sentence(language, count === 2 ? 'pair' : 'gauges', { n: count })]),
    ...(lastsMinutes > 0
      ? [sentence(language, 'lasts', { time: quantityText(language, `${lastsMinutes}`, 'minute') })]
      : []),
  ]
}

export const DEFAULT_GAP_DAYS = 30

/** What a gap does, step by step. */
export function gapWords(params: Params, fallback: string | null, language: Language): string[] {
  const filled = Number(params['maxFilled'] ?? 0)
  return [
    sentence(language, 'certain', { time: quantityText(language, `${params['gapDays'] ?? DEFAULT_GAP_DAYS}`, 'day') }),
    ...(fallback === null ? [] : [sentence(language, 'fallback', { source: fallback })]),
    ...(filled > 0 ? [sentence(language, 'filled', { n: filled })] : []),
    sentence(language, 'lowest'),
  ]
}

/** When a product on this feed pays, which gauges count, and what a gap does. */
export function feedWords(
  { params, source }: { params: Params; source: { options: Params } },
  isEarly: boolean,
  language: Language,
): string[] {
  const option = (ending: string) => Object.entries(source.options).find(([name]) => name.endsWith(ending))?.[1]
  const fallback = option('-fallback.dataset')
  return [
    sentence(language, isEarly ? 'early' : 'late'),
    ...gaugeWords(`${option('.sites')}`.split(',').length, Number(option('.lastsMinutes') ?? 0), language),
    ...(params['payout'] ? gapWords(params, fallback === undefined ? null : `${fallback}`, language) : []),
  ]
}

/** Explains a reading that stands for a level stretch of its formula. Empty for any other. */
export function clampWords(formula: Formula, x: bigint, language: Language): string {
  const isLevel = [x - 1n, x + 1n].some(next => payoutAt(formula, next).payoutWad === payoutAt(formula, x).payoutWad)
  return isLevel ? sentence(language, 'clamped') : ''
}
