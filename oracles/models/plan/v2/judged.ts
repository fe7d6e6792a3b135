import type { Outcome } from '../rule.ts'

/** An outcome in words, such as `62.7, holds`. */
export interface Judged extends Outcome {
  words: string
}

/** A condition at a moment, in unix seconds. */
export type Judge = (moment: number) => Judged

export const unknown = (source: string, why: string): Judged => ({
  holds: null,
  ids: [],
  words: `unknown, since ${source}: ${why}`,
})
