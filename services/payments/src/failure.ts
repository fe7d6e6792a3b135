import { failureCodeIn } from './failure-code.ts'
import { listProviders } from './provider-kind.ts'

/** Why a premium, a refund or a payout failed, and what an officer does about it. */
const CAUSES = {
  'not-approved': ['the PIN was not entered in time', 'tell the farmer to keep the phone at hand, and ask again'],
  'low-balance': ["the farmer's wallet has too little money", 'ask again when the farmer has topped it up'],
  'phone-busy': ['the phone has another payment under way', 'wait ten minutes, and ask again'],
  'no-wallet': ['the number has no wallet at this phone company', 'correct the number or the network'],
  'wallet-limit': ["the farmer's wallet has reached a limit", 'try again after a withdrawal, or on another day'],
  'network-down': ['the phone company is offline', 'try again later'],
  'bad-amount': ['the phone company does not take this amount', 'correct the amount'],
  'out-of-funds': ['the wallet is empty', 'top up your wallet at the provider, and try again'],
  'account-setup': ['your account at the provider does not allow this', 'check the connection, and ask the provider'],
  'already-refunded': ['the premium was refunded already', "look for the refund in the provider's statement"],
  cancelled: ['the payment was cancelled at the provider', 'try again if it is still due'],
  unknown: ['the reason is not known', 'try again, and ask the provider if it fails again'],
} as const

export type FailureCause = keyof typeof CAUSES

export interface Failure {
  /** Chooses the farmer's text. */
  cause: FailureCause
  /** The provider's own, or empty. */
  code: string
  problem: string
  /** For the officer. */
  remedy: string
}

function findCause(code: string): FailureCause | undefined {
  for (const { failures = {} } of listProviders()) if (Object.hasOwn(failures, code)) return failures[code]
  return undefined
}

/** @param reason of a sale, a payment or an order */
export function explainFailure(reason: string): Failure {
  const code = failureCodeIn(reason, one => findCause(one) !== undefined) ?? ''
  const cause = findCause(code) ?? 'unknown'
  const [problem, remedy] = CAUSES[cause]
  return { cause, code, problem, remedy }
}

/** For officers: `the phone company is offline: try again later (CODE)`. A reason in words stays as it is. */
export function describeFailure(reason: string): string {
  const { code, problem, remedy } = explainFailure(reason)
  return code !== '' && code === reason ? `${problem}: ${remedy} (${code})` : reason
}

/** `the wallet is empty (CODE)`, or the reason itself if its cause is not known. */
export function failureCause(reason: string): string {
  const { cause, code, problem } = explainFailure(reason)
  return cause === 'unknown' ? reason || 'no reason' : `${problem} (${code})`
}
