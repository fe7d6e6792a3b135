/** Which returned payments keep a person out of later payouts, until an officer corrects her number or asks for a retry. */
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { isReason, reasonText } from '../formats/iso20022/reasons.ts'
import { findRefusal } from '../policies/local-currency/account-orders.ts'
import type { AccountClaims, PastOrder } from '../policies/local-currency/claims.ts'
import { heardOf } from '../store/heard.ts'
import { orderOf } from '../store/orders.ts'
import { stateOf, verdictOf, type Word } from '../store/verdict.ts'
import { explainFailure, refusalCause } from '../transfers/connections/failure.ts'
import type { FailureCause } from '../transfers/connections/failure-causes.ts'

/** These say nothing against her number. */
export const PASSING: readonly FailureCause[] = ['bad-amount', 'out-of-funds', 'wallet-limit', 'network-down']
/** After any other word, money has moved or people had to decide. */
const PLAIN_WORDS: readonly Word[] = ['unknown', 'declined', 'accepted', 'file refused', 'refused']

/** The provider's reason, if the book shows that it has definitely refused the payment and never called it made. */
function findDefiniteReason(book: Store | undefined, { orderId, isAbandoned }: PastOrder): string | undefined {
  const known = book && orderId && !isAbandoned ? orderOf(book, orderId) : undefined
  const heard = book && known ? heardOf(book, known.paymentId) : []
  const isDefinite =
    verdictOf(heard) === 'unpaid' &&
    stateOf(heard) === 'refused' &&
    heard.every(({ said }) => PLAIN_WORDS.includes(said))
  return isDefinite ? heard.find(({ said }) => said === 'refused' || said === 'file refused')?.reason : undefined
}

export const findRefusalCause = (book: Store | undefined, past: PastOrder): FailureCause =>
  refusalCause(findDefiniteReason(book, past) ?? '')

/** The returned payments from some funds whose money no later one has taken up. */
export function listLastReturned({ claims, dayAssets }: AccountClaims, earlier: readonly PastOrder[]): PastOrder[] {
  const unpaid = claims.filter(({ amount }) => amount > 0n).map(({ orders }) => orders.at(-1))
  const atDayRate = earlier.findLast(one => dayAssets > 0n && !claims.some(({ orders }) => orders.includes(one)))
  const outstanding = earlier.filter(({ isOutstanding }) => isOutstanding)
  return [...outstanding, earlier.at(-1), ...unpaid, atDayRate].flatMap(last =>
    last?.state === 'returned' ? last : [],
  )
}

/** Finds the returned payment that stops further ones to this payee. An unknown reason stops them. */
export const findBlocking = (
  book: Store | undefined,
  payee: Hex,
  returned: readonly PastOrder[],
): PastOrder | undefined =>
  returned.find(past => past.order.payee === payee && !PASSING.includes(findRefusalCause(book, past)))

/** Says why a payment stops further ones. It has none of the provider's own words, which can name people. */
export function describeBlocking(book: Store, past: PastOrder): string {
  if (past.isCancelled)
    return 'the last payment was abandoned before the provider took it. Ask it why, and whether its bridge needs an upgrade. Then retry'
  if (past.isAbandoned)
    return 'the last payment was abandoned without an answer. Ask the provider whether it was made, and retry only if not'
  const reason = findDefiniteReason(book, past) ?? ''
  const { cause, problem } = explainFailure(reason)
  const said = isReason(reason) ? reasonText(reason) : cause !== 'unknown' && problem
  const why = said || (past.orderId && findRefusal(book, past.orderId))
  return `the last payment to this number came back${why ? `, because ${why}` : ''}. Correct the number, or retry`
}
