/** What a voter must be warned of, and why calls fail, as kinds that a page can put into plain words. */
import type { DecodedCall } from '../decode.ts'
import type { CallEffects, Change } from './effect.ts'
import { type Statement, statementsOf } from './text.ts'

const DANGEROUS: ReadonlySet<Statement['kind']> = new Set<Change['kind']>([
  'control',
  'controller',
  'code',
  'open-function',
  'guard-removed',
  'guard',
  'module-removed',
  'threshold',
  'seat',
  'seat-removed',
  'role',
  'role-admin',
  'function-role',
  'allowance-all',
  'allowance',
  'promised-allowance',
])

/** Whether a change moves power, or lets an account take money later. */
export const isDangerous = ({ kind }: Statement): boolean => DANGEROUS.has(kind)

/** Whether a change moves neither power nor anything that exists now: events, new contracts, and the first tokens of those. */
export function isTechnical(change: Statement, all: readonly Statement[]): boolean {
  if (change.kind !== 'gain') return ['created', 'events', 'unread-events'].includes(change.kind)
  return all.some(one => one.kind === 'created' && change.amount.token.symbol.startsWith(`× ${one.contract.address} #`))
}

const hasWarning = ({ warning, carries = [], consentsTo = [] }: DecodedCall): boolean =>
  warning !== undefined || [...carries, ...consentsTo].some(hasWarning)

export function needsCaution({ calls, effects }: { calls: readonly DecodedCall[]; effects: CallEffects }): boolean {
  const { warnings, changes } = statementsOf(effects)
  // A deadline is no reason to vote against. Nor are bonds that members post while the seats vote, unless they hide other calls.
  const awaitsBonds = (one: Statement) =>
    calls.length === 1 && one.kind === 'reverts' && revertCause(one.reason) === 'bonds'
  return (
    warnings.some(one => one.kind !== 'finding-deadline' && !awaitsBonds(one)) ||
    changes.some(isDangerous) ||
    calls.some(hasWarning)
  )
}

/** By the name of the error. The first match counts. */
const REVERT_CAUSES = [
  ['funds', /InsufficientBalance$|_NotFree$/],
  ['bonds', /^Bonds_NotPosted$/],
  ['limit', /_Over(Limit|Budget)$/],
  ['permission', /Unauthorized|_Not(Safe|Owner|Manager|Sponsor|Publisher)$/],
  ['repeated', /_Already|Taken$/],
  ['early', /Too(Early|Soon)$|_NotStarted$|_AnswerPending$/],
  ['late', /TooLate$|Expired$|_Ended$/],
  ['range', /OutOfRange$|TooLong$|^SafeCastOverflow/],
  ['missing', /_Unknown/],
  ['state', /_Wrong(Status|State|Phase)$|_Not(Disputed|Open|Urgent|Confirmed)$|_NoCase$|_CaseOpen$/],
] as const

/** @param reason of a `reverts` warning */
export function revertCause(reason: string): (typeof REVERT_CAUSES)[number][0] | 'other' {
  const [name = ''] = reason.split('(')
  return REVERT_CAUSES.find(([, pattern]) => pattern.test(name))?.[0] ?? 'other'
}

const CONDITION_TOPICS = [
  ['guard', /^Safe\.getStorageAt\(offset: (guard|moduleGuard)\b/],
  ['threshold', /^Safe\.getThreshold\(/],
  ['module', /^Safe\.isModuleEnabled\(/],
  ['roles', /^AccessManager\./],
  ['awards', /^CommonsFund\.coversAwards\(/],
] as const

/** @param condition of a `constitution` warning */
export const conditionTopic = (condition: string): (typeof CONDITION_TOPICS)[number][0] | 'other' =>
  CONDITION_TOPICS.find(([, pattern]) => pattern.test(condition))?.[0] ?? 'other'
