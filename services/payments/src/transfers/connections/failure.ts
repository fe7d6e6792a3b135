import { CAUSES, type FailureCause } from './failure-causes.ts'
import { failureCodeIn } from './failure-code.ts'
import { listProviders } from './provider-kind.ts'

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

/** The causes that have a code in ISO 20022. */
const BANK_CAUSES: ReadonlyMap<string, FailureCause> = new Map([
  ['AM02', 'bad-amount'],
  ['AM04', 'out-of-funds'],
  ['AB08', 'network-down'],
])

/** Why a provider or a bank refused a payment. */
export const refusalCause = (reason: string): FailureCause => BANK_CAUSES.get(reason) ?? explainFailure(reason).cause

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
