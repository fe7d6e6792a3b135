/** The bridge from a phase to the sealed model. */
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import type { Params, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { readAnyRule } from '../../../../oracles/models/expression/versions.ts'
import type { SeasonDays } from '../backtest/season.ts'

/** Turns what sealed code refuses into an input error. */
export function sealed<T>(work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw refusalAsInputError(error)
  }
}

const MAX_KEPT = 64
/** Many places share a rule, and with it the calendars of its seasons. */
const kept = new Map<string, Rule>()

/** @throws NexusError `bad-expression`, `bad-param` */
export function compile(params: Params): Rule {
  const key = JSON.stringify(params)
  const rule = kept.get(key) ?? sealed(() => readAnyRule(params))
  if (kept.size >= MAX_KEPT) kept.clear()
  kept.set(key, rule)
  return rule
}

export const toWindow = ({ first, end }: SeasonDays): Window => ({ from: first * DAY, to: end * DAY })
