import { inputError } from '@nexus/kit/errors'
import { plainText } from '../../formats/same-person.ts'

/** A person's answer to a hit. `cleared`: the payee is not the listed person. `confirmed`: do not pay. */
export interface Decision {
  decision: 'cleared' | 'confirmed'
  by: string
  reason: string
  at: string
}

/** Lists change daily, so an older check is repeated before a payment leaves. */
const FRESH_MS = 86_400_000
export const isFresh = (checkedAt: string, nowMs: number): boolean => nowMs - Date.parse(checkedAt) < FRESH_MS

/** Whether a check still counts, so that the service need not be asked. */
export const isCurrent = (
  check: { service: string; at: string },
  service: string | undefined,
  nowMs: number,
): boolean => check.service === service && isFresh(check.at, nowMs)

/** A decision, with the IDs of the listed entries that it is about. */
export interface Answered extends Decision {
  matches: string[]
}

/** The newest decision that answers a hit on these entries. Copies can arrive in any order. */
export const findAnswer = <T extends Answered>(decisions: readonly T[], found: readonly string[]): T | undefined =>
  decisions
    .toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at))
    .findLast(({ decision, matches }) => found.length > 0 && isAnswer(decision, matches, found))

/** Whether a decision about some entries of a list answers a hit on others. A new entry is a new question. */
export const isAnswer = (
  decision: Decision['decision'],
  decided: readonly string[],
  found: readonly string[],
): boolean =>
  decision === 'cleared' ? found.every(id => decided.includes(id)) : found.some(id => decided.includes(id))

const MAX_REASON = 1_000

/** @throws NexusError `no-reason`, `same-person` */
export function requireSound({ decision, by, reason }: Decision, importedBy: string): void {
  if (reason.trim() === '' || reason.length > MAX_REASON)
    throw inputError('no-reason', `give the reason for this decision, in at most ${MAX_REASON} characters`, {})
  if (decision === 'cleared' && plainText(by) === plainText(importedBy))
    throw inputError('same-person', 'a hit must be cleared by another person than the one who imported the list', {})
}
