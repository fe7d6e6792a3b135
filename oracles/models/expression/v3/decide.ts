import { decide as decideWith } from '../v2/decide.ts'
import { evaluate } from './evaluate.ts'

export type { Decision } from '../v2/decide.ts'

/** The four steps of version 2.0.0, with the evaluator that knows `exp`. @throws Refusal */
export const decide: typeof decideWith = (rule, data, window, evaluator = evaluate) =>
  decideWith(rule, data, window, evaluator)
