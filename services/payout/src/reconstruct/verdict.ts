import type { Result } from './result.ts'

/** `not-checked`: an input was missing. That shows no fault, and it never counts as a success. */
export type Verdict = 'holds' | 'differs' | 'not-checked'

/** A step that could not be made has the code of its error in front of its note. */
const MISSING_INPUT = /^(not-checked|no-pack): /

export function stepVerdict({ ok, expected, note }: Pick<Result, 'ok' | 'expected' | 'note'>): Verdict {
  if (ok) return 'holds'
  return expected === null && MISSING_INPUT.test(note) ? 'not-checked' : 'differs'
}

export function combineVerdicts(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes('differs')) return 'differs'
  return verdicts.length === 0 || verdicts.includes('not-checked') ? 'not-checked' : 'holds'
}
