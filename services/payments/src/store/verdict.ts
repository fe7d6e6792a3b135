import { PAID_ELSEWHERE } from './tables/journal.ts'

/**
 * - imported: waits for a second person. Can still be replaced by importing the spreadsheet again.
 * - approved: will be in the provider's file.
 * - sent: in a file for the provider. The ledger says so before the file exists.
 * - paid: the provider says so. Final, unless a bank returns the money.
 * - refused: the provider says so, or returned the money. The person can be paid by another payment.
 * - unknown: the provider gave no clear answer. The person is not paid again until it does.
 */
export type PaymentState = 'imported' | 'approved' | 'sent' | 'paid' | 'refused' | 'unknown'

/**
 * The words about a payment's state, from the first word to the last.
 * - unknown: the provider has no clear answer.
 * - declined: refused without a cause that a copy cannot have. The first file may well be paid.
 * - accepted: the provider has it, and there is no result yet.
 * - file refused: the bank rejects its whole file or group. That is a refusal only if the bank never accepted it: else it may be about a copy.
 * - refused: the provider says that it does not pay it.
 * - settled: the provider says that it is paid.
 * - booked: a statement or notification shows that the money left the account.
 * - misdirected: it shows that the money went to another account than the approved one.
 * - returned: the money came back.
 * - found paid, found unpaid: two people decided it.
 */
export const WORDS = [
  'unknown',
  'declined',
  'accepted',
  'file refused',
  'refused',
  'settled',
  'booked',
  'misdirected',
  'returned',
  'found paid',
  'found unpaid',
] as const
export type Word = (typeof WORDS)[number]

/** `source`: where it stands. One source that repeats itself says nothing new. */
export interface Said {
  said: Word
  source: string
}

const TAKEN: readonly Word[] = ['accepted', 'settled', 'booked']

/** INV-PAY-11: the rejection of a file that was never accepted is a refusal of each payment. The order of the answers does not matter. */
const withFileRefusals = (heard: readonly Said[]): readonly Said[] =>
  heard.some(({ said }) => TAKEN.includes(said))
    ? heard
    : heard.map(one => (one.said === 'file refused' ? { ...one, said: 'refused' } : one))

/**
 * INV-FIAT-10: what follows from all that was said. One refusal does not prove that a person has no money: it takes a second report of the provider,
 * a return, or two people. If the answers exclude each other, only a booking or two people can tell which is true.
 */
export function verdictOf(all: readonly Said[]): 'paid' | 'unpaid' | 'contradiction' | 'open' {
  const heard = withFileRefusals(all)
  const decision = heard.findLastIndex(({ said }) => said === 'found paid' || said === 'found unpaid')
  const found = heard[decision]?.said
  // Whoever found that a person has the money knew what had been said until then. Hearing it again changes nothing.
  const old = new Set(found === 'found paid' ? heard.slice(0, decision).map(({ said }) => said) : [])
  const later = heard.slice(decision + 1).filter(({ said }) => !old.has(said))
  const refusals = new Set(later.filter(({ said }) => said === 'refused').map(({ source }) => source)).size
  const isOpenAgain = later.findLast(({ said }) => said === 'refused' || said === 'unknown')?.said === 'unknown'
  const has = (word: Word) => later.some(({ said }) => said === word)
  if (has('returned')) return 'unpaid'
  if (has('misdirected')) return 'contradiction'
  if (has('booked')) return found === 'found unpaid' ? 'contradiction' : 'paid'
  const isPaid = has('settled') || found === 'found paid'
  const isUnpaid = refusals > 0 || found === 'found unpaid'
  if (isPaid && isUnpaid) return 'contradiction'
  if (has('file refused') && !isUnpaid) return 'contradiction'
  if (isPaid) return 'paid'
  return (refusals > 1 && !isOpenAgain) || found === 'found unpaid' ? 'unpaid' : 'open'
}

/** The state in the ledger. Whoever may have the money is not paid again, but one refusal is enough for people to correct an account. */
export function stateOf(all: readonly Said[]): Exclude<PaymentState, 'imported' | 'approved'> {
  const state = reportedState(all)
  const doubt = all.findLastIndex(({ source }) => source.startsWith(PAID_ELSEWHERE))
  return state === 'refused' && doubt > all.findLastIndex(({ said }) => said === 'found unpaid') ? 'unknown' : state
}

function reportedState(all: readonly Said[]): ReturnType<typeof stateOf> {
  const heard = withFileRefusals(all)
  const has = (word: Word) => heard.some(({ said }) => said === word)
  const verdict = verdictOf(heard)
  const isCalledPaid = has('settled') || has('booked') || has('found paid')
  if (verdict === 'contradiction') return isCalledPaid && !has('misdirected') ? 'paid' : 'unknown'
  if (verdict !== 'open') return verdict === 'paid' ? 'paid' : 'refused'
  const last = heard.findLast(({ said }) => said === 'refused' || said === 'unknown')?.said
  if (last === 'refused' || last === 'unknown') return last
  return has('accepted') ? 'sent' : 'refused' // declined
}

/** Whose reason explains a state, the first that was said. */
export const CAUSES: Readonly<Partial<Record<PaymentState, readonly Word[]>>> = {
  refused: ['returned', 'found unpaid', 'refused', 'file refused', 'declined'],
  unknown: ['misdirected', 'unknown', 'file refused'],
}
