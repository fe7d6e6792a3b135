import { explainFailure } from '../transfers/connections/failure.ts'
import type { FailureCause } from '../transfers/connections/failure-causes.ts'
import type { Reason } from './reasons.ts'

const OF_PROVIDER: Partial<Record<FailureCause, Reason>> = {
  'not-approved': 'no-pin',
  'low-balance': 'no-funds',
  'phone-busy': 'payment-in-progress',
  'no-wallet': 'bad-number',
  'network-down': 'network-down',
  'bad-amount': 'bad-sum',
}

/** These are the words of those releases, and do not follow today's. */
const STORED_WORDS: readonly (readonly [RegExp, Reason])[] = [
  [/^the pool has no capital/, 'no-capital'],
  [/sold out|budget is empty/, 'sold-out'],
  [/^the sale (has|is|closes) |^sales are paused|^all sales have ended/, 'sale-closed'],
  [/^the payment arrived after/, 'paid-late'],
  [/which is not the price/, 'wrong-amount'],
]

/** Returns the cause for a provider's refusal, by the provider's code. */
export function causeOfFailure(reason: string): Reason {
  const { code, cause } = explainFailure(reason)
  return code === '' ? 'not-bought' : (OF_PROVIDER[cause] ?? 'payment-failed')
}

/** Returns the cause of a sale that an earlier release stored with its sentence alone. */
export const causeOfStored = (reason: string): Reason =>
  STORED_WORDS.find(([words]) => words.test(reason))?.[1] ?? causeOfFailure(reason)
