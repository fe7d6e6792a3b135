import type { Store } from '@nexus/runtime/database/sqlite'
import { paymentId } from '../formats/payment-id.ts'
import { heardOf } from './heard.ts'
import { SENT_ELSEWHERE } from './tables/journal.ts'
import type { Word } from './verdict.ts'

/** What a ledger knows of payments that are about to leave. */
export interface History {
  /** INV-PAY-10: whether a payment was ever refused, held after a restore, or decided by people. Another may have taken its place, so it never leaves again. */
  isClosed(id: string): boolean
  /** The reason of its last refusal, which can be empty; undefined if it was never refused. */
  refusalOf(id: string): string | undefined
  /** Whether two people found that it was not paid, although the provider had called it paid by then. */
  isDecidedUnpaid(id: string): boolean
  /** The refused payments whose place it takes. */
  replacedBy(id: string): string[]
  /** The IDs that its next retries get, in any copy of the ledger. Empty if its ID does not come from a list. */
  retryIds(id: string): string[]
  /** Whether the money of its order has gone back on chain, so that it may have been paid in another way. */
  isReturned?(id: string): boolean
  /** Whether its order is taken on chain, and nothing is known of the payment. */
  isUnanswered?(id: string): boolean
  /** The currency in which it was approved. */
  currency?(id: string): string | undefined
}

export const NO_HISTORY: History = {
  isClosed: () => false,
  refusalOf: () => undefined,
  isDecidedUnpaid: () => false,
  replacedBy: () => [],
  retryIds: () => [],
}

const REFUSALS: readonly Word[] = ['declined', 'file refused', 'refused', 'returned', 'found unpaid']

export function ledgerHistory(store: Store): History {
  const replacedBy = (id: string): string[] => {
    const earlier = store.get<{ replaces: string | null }>('SELECT replaces FROM payments WHERE id = ?', id)?.replaces
    return earlier ? [earlier, ...replacedBy(earlier)] : []
  }
  return {
    isClosed: id =>
      heardOf(store, id).some(
        ({ said, source }) => said === 'found paid' || REFUSALS.includes(said) || source.startsWith(SENT_ELSEWHERE),
      ),
    refusalOf: id => heardOf(store, id).findLast(({ said }) => REFUSALS.includes(said))?.reason,
    isDecidedUnpaid(id) {
      const words = heardOf(store, id).map(({ said }) => said)
      return words.includes('settled') && words.indexOf('settled') < words.lastIndexOf('found unpaid')
    },
    replacedBy,
    retryIds: id => retryIds(store, id),
    currency: id =>
      store.get<{ currency: string }>('SELECT currency FROM payments JOIN imports ON number = import WHERE id = ?', id)
        ?.currency,
  }
}

type Listed = Record<'purpose' | 'person' | 'destination' | 'bank' | 'amount', string> & { replaces: string | null }

function retryIds(store: Store, id: string): string[] {
  const payment = store.get<Listed>(
    'SELECT purpose, person, destination, bank, amount, replaces FROM payments JOIN imports ON number = import WHERE id = ?',
    id,
  )
  if (!payment) return []
  const { purpose, person, destination, bank, amount } = payment
  const idAfter = (replaces: string | null) =>
    paymentId(purpose, { person, to: destination, bank, amount: BigInt(amount) }, replaces)
  return idAfter(payment.replaces) === id ? [idAfter(id), idAfter(idAfter(id))] : []
}

/** Our payment IDs in the text of a file, in any format. */
export const paymentIdsIn = (text: string): Set<string> =>
  new Set(text.matchAll(/\bN[0-9A-F]{19}\b/gi).map(([id]) => id.toUpperCase()))

/** A file is sent whole or not at all, so one closed payment closes it. */
export const isClosedFile = (history: History, file: string | Uint8Array): boolean =>
  paymentIdsIn(typeof file === 'string' ? file : Buffer.from(file).toString('latin1'))
    .values()
    .some(id => history.isClosed(id) || history.isReturned?.(id))

const NOT_OF_PROVIDER: readonly Word[] = ['unknown', 'found paid', 'found unpaid']
/** Whether the provider has answered for a payment of a file, and so has it. */
export const isAnsweredFile = (store: Store, text: string): boolean =>
  paymentIdsIn(text)
    .values()
    .some(id => heardOf(store, id).some(({ said }) => !NOT_OF_PROVIDER.includes(said)))

export const CLOSED_FILE = 'not sent again, because payments in it were refused or decided, or are held after a restore'
