import { canonicalJson } from '@nexus/kit/canonical'
import { type Comparison, failureOf } from './step.ts'

export interface Result {
  ok: boolean
  /** The values on chain; null when the step could not be made. */
  expected: Record<string, unknown> | null
  /** The derived values. */
  actual: Record<string, unknown> | null
  /** How it came about, or what is wrong. */
  note: string
}

/** Makes a step. What throws for what is wrong with the evidence fails it; whatever else throws goes on. */
export async function resultOf(compare: () => Promise<Comparison>): Promise<Result> {
  try {
    const { expected, actual, note = '', problems = [] } = await compare()
    const ok = canonicalJson(expected) === canonicalJson(actual) && problems.length === 0
    return { ok, expected, actual, note: problems.length ? problems.join('; ') : note }
  } catch (error) {
    const reason = failureOf(error)
    if (!reason) throw error
    return { ok: false, expected: null, actual: null, note: reason }
  }
}
