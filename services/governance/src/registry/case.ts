import { DAY } from '@nexus/kit/time'
import type { caseStates } from './component.ts'

/** As in ComponentRegistry. */
const ANSWER_SECONDS = 14 * DAY
export const DECISION_SECONDS = 30 * DAY
export const MAX_CERTIFICATE_SECONDS = 730 * DAY
/** A renewal is due this long before a certificate ends. A ratification can take 18 days, and needs its assessment 14 days before. */
export const RENEWAL_SECONDS = 60 * DAY

interface Case {
  state: (typeof caseStates)[number]
  /** Unix seconds. */
  openedAt: number
  suspendedUntil: number
  answered: boolean
}

/** Null for a case that is closed, or has ended by time. `answerBy` is null once it takes no answer. */
export function describeCase({ state, openedAt, suspendedUntil, answered }: Case, now: number) {
  const answerBy = openedAt + ANSWER_SECONDS
  const isSuspended = now < suspendedUntil
  const decideBy = isSuspended ? suspendedUntil : answerBy + DECISION_SECONDS
  if (state === 'closed' || now >= decideBy) return null
  const awaitsAnswer = !answered && now < answerBy
  const harsher = !isSuspended ? 'suspend' : state === 'urgent' ? 'confirm' : 'delist'
  // Only an urgent suspension is confirmed before the answer.
  const steps = awaitsAnswer && harsher !== 'confirm' ? (['dismiss'] as const) : (['dismiss', harsher] as const)
  return { isSuspended, decideBy, answerBy: awaitsAnswer ? answerBy : null, steps }
}
