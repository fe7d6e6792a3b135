import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { isDay } from '../formats/day.ts'
import { currencyCode } from '../formats/orders/order.ts'
import { orderParts } from '../policies/local-currency/account-orders.ts'
import { orderValue } from '../policies/local-currency/day-rate.ts'
import { findOrderRate } from '../policies/local-currency/offer-rates.ts'
import { toBookTime } from '../store/batches.ts'
import { toDay, toMonth } from '../store/calendar.ts'
import { heardOf } from '../store/heard.ts'
import type { Payment } from '../store/ledger.ts'
import { type KnownOrder, orderOf } from '../store/orders.ts'
import type { PaymentState, Word } from '../store/verdict.ts'
import type { AccountsDeps } from './deps.ts'
import { type Fact, type Posting, post } from './entries.ts'
import { inPages, PAGE } from './paging.ts'

const PAID: readonly Word[] = ['settled', 'booked', 'found paid']
const BACK: readonly Word[] = ['returned', 'found unpaid']

/** When the money left and came back, as the provider says. Null if it is not known to have left. */
function findDays({ store, nowMs }: AccountsDeps, id: string, state: PaymentState, undatedDay: string) {
  const heard = heardOf(store, id)
  const isBack = state === 'refused' && heard.some(({ said }) => PAID.includes(said))
  if (state !== 'paid' && !isBack) return null
  const dayOf = (words: readonly Word[]) =>
    heard.flatMap(({ said, day }) => (words.includes(said) ? day.slice(0, 10) : [])).find(isDay)
  const paidDay = dayOf(PAID) ?? undatedDay
  // What officers find unpaid was never paid. Today's date would put its reversal after the month that has its replacement.
  const undatedBackDay = heard.some(({ said }) => said === 'found unpaid') ? paidDay : toDay(nowMs)
  return { paidDay, backDay: isBack ? (dayOf(BACK) ?? undatedBackDay) : null }
}

function withReversal(postings: readonly Posting[], day: string | null): readonly Posting[] {
  if (day === null) return postings
  const reverse = (one: Posting): Posting => ({ ...one, kind: 'reversal', day, debit: one.credit, credit: one.debit })
  return [...postings, ...postings.map(reverse)]
}

const policyNumber = (store: Store, recipientId: Hex, cover: Hex | null): string =>
  store.get<{ number: string }>(
    'SELECT number FROM policies WHERE recipientId = ? AND cover = ?',
    recipientId,
    cover ?? '',
  )?.number ?? ''

/** The wallet pays her shillings, and the order's tokens are the bridge's for it. What they are worth more or less that day is the insurer's. */
function orderPostings(deps: AccountsDeps, known: KnownOrder): readonly Posting[] {
  const { store } = deps
  const { orderId, paymentId, order } = known
  const payment = store.get<Pick<Payment, 'state'>>('SELECT state FROM payments WHERE id = ?', paymentId)
  // The chain still knows a payment that was erased.
  const state = payment?.state ?? (known.state === 'paid' ? 'paid' : 'unknown')
  const days = findDays(deps, paymentId, state, toDay(known.since * 1_000))
  if (!days) return []
  const day = days.paidDay
  // An order that names its offer needs no look at the account's others.
  const named = findOrderRate(store, order)
  const parts = named ? [{ cover: named.cover, amount: order.amount }] : orderParts(store, orderId)
  const payouts = parts.map(({ cover, amount }): Posting => {
    const policy = policyNumber(store, order.recipientId, cover)
    return {
      kind: 'payout',
      day,
      debit: policy ? 'owed' : 'pools',
      credit: 'clearing',
      amount,
      item: `payout ${paymentId}`,
      policy,
    }
  })
  const value = orderValue(store, known, day)
  const policy = payouts.length === 1 ? (payouts[0]?.policy ?? '') : ''
  const tokens: Posting[] = [
    { kind: 'settlement', day, debit: value ? 'tokens' : 'unvalued', credit: 'pools', amount: order.amount, policy },
    { kind: 'rate', day, debit: 'tokens', credit: 'exchange', amount: value?.gainAmount ?? 0n, policy },
  ]
  return withReversal([...payouts, ...tokens], days.backDay)
}

export async function postOrders(deps: AccountsDeps): Promise<void> {
  const { store, currency } = deps
  const read = (last?: { id: Hex }) =>
    store.all<{ id: Hex }>(
      `SELECT order_id AS id FROM fiat_orders WHERE order_id > ? ORDER BY order_id LIMIT ${PAGE}`,
      last?.id ?? '',
    )
  for await (const ids of inPages(read)) {
    const orders = ids
      .flatMap(({ id }) => orderOf(store, id) ?? [])
      .filter(({ order }) => currencyCode(order.currency) === currency)
    post(
      store,
      orders.map(known => [`order ${known.orderId}`, orderPostings(deps, known)]),
    )
  }
}

/**
 * Lists that were paid from the same wallet: those that went through its connection, or of which its statement has a payment.
 * What they paid before the first month is in the opening balance.
 */
export async function postLists(deps: AccountsDeps, connection: string, firstMonth: string): Promise<void> {
  const { store, currency } = deps
  const lists = store.all<{ number: number; sentAt: string }>(
    `SELECT number, sentAt FROM imports WHERE currency = ? AND sentAt <> '' AND number NOT IN (SELECT import FROM payout_batches)
     AND (number IN (SELECT import FROM handovers WHERE connection = ?) OR number IN
       (SELECT import FROM payments WHERE id IN (SELECT substr(item, 8) FROM account_entries WHERE kind = 'statement' AND item LIKE 'payout %')))`,
    currency,
    connection,
  )
  type Row = Pick<Payment, 'id' | 'row' | 'amount' | 'state'>
  for (const { number, sentAt } of lists) {
    const sentDay = toBookTime(store, number, sentAt).slice(0, 10)
    const read = (last?: Row) =>
      store.all<Row>(
        `SELECT id, row, amount, state FROM payments WHERE import = ? AND row > ? ORDER BY row LIMIT ${PAGE}`,
        number,
        last?.row ?? -1,
      )
    const toFact = ({ id, amount, state }: Row): Fact => {
      const days = findDays(deps, id, state, sentDay)
      if (!days) return [`list ${id}`, []]
      const paid: Posting = {
        kind: 'list',
        day: days.paidDay,
        debit: 'lists',
        credit: 'clearing',
        amount: BigInt(amount),
        item: `payout ${id}`,
      }
      return [`list ${id}`, withReversal([paid], days.backDay).filter(({ day }) => toMonth(day) >= firstMonth)]
    }
    for await (const payments of inPages(read)) post(store, payments.map(toFact))
  }
}
