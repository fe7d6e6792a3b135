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

const OF_SELLER: readonly (readonly [RegExp, Reason])[] = [
  [/^the pool has no capital/, 'no-capital'],
  [/sold out|budget is empty/, 'sold-out'],
  [/^the sale (has|is|closes) |^sales are paused|^all sales have ended/, 'sale-closed'],
  [/^the payment arrived after/, 'paid-late'],
  [/which is not the price/, 'wrong-amount'],
]

/** The type of the reason for which a sale ended: a provider's code, or the seller's words, which are all that earlier releases kept. */
export function causeOf(reason: string): Reason {
  const own = OF_SELLER.find(([words]) => words.test(reason))
  if (own) return own[1]
  const { code, cause } = explainFailure(reason)
  return code === '' ? 'not-bought' : (OF_PROVIDER[cause] ?? 'payment-failed')
}
