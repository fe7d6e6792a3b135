/** Tells a seller how the past seasons with gaps were decided. */
import type { GapResult } from './schema.ts'

const STEP_WORDS: Readonly<Record<GapResult['step'], string>> = {
  certain: 'gaps changed nothing',
  fallback: 'the fallback counted',
  filled: 'long-term means filled them',
  lowest: 'the lowest possible payout counted',
  refund: 'premium returned',
}

const stepWords = (gaps: readonly GapResult[]): typeof STEP_WORDS =>
  gaps.some(({ isByTrigger }) => isByTrigger) ? { ...STEP_WORDS, filled: 'gaps counted as the trigger' } : STEP_WORDS

const listYears = (gaps: readonly GapResult[], step: string): number[] =>
  [...new Set(gaps.flatMap(gap => (gap.step === step ? gap.year : [])))].sort()

/** The years in which a phase needed each step. */
export const yearsByStep = (gaps: readonly GapResult[]): Record<string, number[]> =>
  Object.fromEntries(Object.keys(STEP_WORDS).map(step => [step, listYears(gaps, step)]))

/** One line for one place, with its years, or for many. None for a design that is no term sheet. */
export function gapsText(places: readonly { gaps?: readonly GapResult[] }[]): string[] {
  if (places.every(({ gaps }) => gaps === undefined)) return []
  if (places.every(({ gaps }) => !gaps?.length)) return ['Seasons with gaps: none']
  const counts = Object.entries(stepWords(places.flatMap(({ gaps = [] }) => gaps))).map(([step, words]) => {
    const years = places.flatMap(({ gaps = [] }) => listYears(gaps, step))
    return `${words} in ${years.length}${places.length === 1 && years.length > 0 ? ` (${years.join(', ')})` : ''}`
  })
  return [`Seasons with gaps: ${counts.join('; ')}`]
}

export const gapNote = (gaps: readonly GapResult[], year: number): string =>
  [...new Set(gaps.flatMap(gap => (gap.year === year ? stepWords(gaps)[gap.step] : [])))].join(', ')

/**
 * The price fills a few gaps from other years, also where the terms return the premium. @returns a sentence that names those seasons
 * @param priced for each phase, the years that the price counts
 */
export function warnOfPricedRefunds(
  gaps: readonly GapResult[],
  priced: readonly { has(year: number): boolean }[],
): string[] {
  const years = listYears(gaps, 'refund').filter(year => priced.length > 0 && priced.every(phase => phase.has(year)))
  if (years.length === 0) return []
  return [
    `The price counts ${years.join(', ')} with gaps filled from other years, but these terms would return the premium for such gaps. To pay such a season, raise "maxFilled" in "gaps" where the index can be filled, or add a "fallback"`,
  ]
}
