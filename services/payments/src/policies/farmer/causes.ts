/** What a farmer hears of each reason: why, and what to do. */

import type { Phrase } from '../../formats/sms/phrases.ts'
import type { FailureCause } from '../../transfers/connections/failure-causes.ts'
import type { Reason } from '../reasons.ts'

export type Cause = readonly [why: Extract<Phrase, `why${string}`>, remedy: Extract<Phrase, `do${Capitalize<string>}`>]

export const saleCauses: Readonly<Record<Reason, Cause>> = {
  waiting: ['whyBusy', 'doCall'],
  'awaiting-pin': ['whyBusy', 'doCall'],
  buying: ['whyBusy', 'doCall'],
  'no-pin': ['whyNoPin', 'doPin'],
  'no-funds': ['whyNoFunds', 'doFill'],
  'payment-in-progress': ['whyBusy', 'doRetry'],
  'payment-failed': ['whyFailed', 'doRetry'],
  'network-down': ['whyOffline', 'doRetry'],
  'wrong-amount': ['whyAmount', 'doRetry'],
  'paid-late': ['whyLate', 'doRetry'],
  'sale-closed': ['whyClosed', 'doNextSale'],
  'sold-out': ['whySoldOut', 'doNextSale'],
  'no-capital': ['whyNoCapital', 'doNextSale'],
  'not-bought': ['whyOurs', 'doRetry'],
  cancelled: ['whyCancelled', 'doRetry'],
  replaced: ['whyCancelled', 'doCall'],
  unclear: ['whyDetails', 'doCall'],
  'bad-row': ['whyDetails', 'doCall'],
  'bad-number': ['whyDetails', 'doCall'],
  'bad-sum': ['whySum', 'doSum'],
  'no-offer': ['whyNoOffer', 'doCall'],
  'other-place': ['whyPlace', 'doCall'],
  'over-cap': ['whyCap', 'doSum'],
  'shared-phone': ['whyShared', 'doCall'],
  'same-person': ['whyDetails', 'doCall'],
  'other-person': ['whyDetails', 'doCall'],
  'other-number': ['whyDetails', 'doCall'],
  'already-insured': ['whyTwice', 'doCall'],
  deceased: ['whyDeceased', 'doCall'],
  withdrawn: ['whyLeft', 'doCall'],
  'left-out': ['whyLeft', 'doCall'],
}

/** The failures that only she can mend, of a premium or of a payout. */
export const walletCauses: Readonly<Partial<Record<FailureCause, Cause>>> = {
  'no-wallet': ['whyNoWallet', 'doNumber'],
  'wallet-limit': ['whyLimit', 'doLimit'],
}

export function payoutCause(failure: FailureCause): Cause {
  if (failure === 'unknown') return ['whyFailed', 'doCall']
  return walletCauses[failure] ?? [failure === 'network-down' ? 'whyOffline' : 'whyOurs', 'doWait']
}

export const holdCauses = {
  'no-heir': ['whyDeceased', 'doHeir'],
  'heir-unapproved': ['whyHeir', 'doCall'],
  other: ['whyDetails', 'doCall'],
} as const satisfies Record<string, Cause>
