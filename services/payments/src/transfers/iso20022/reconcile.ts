import { unscaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals } from '../../formats/currency.ts'
import { type Answer, type Money, readAnswers } from '../../formats/iso20022/answers.ts'
import {
  gapsIn,
  inOrder,
  notAStatement,
  type Statement,
  signed,
  statementBook,
  unitsOf,
} from '../../formats/iso20022/statements.ts'
import { bankOrders, type Order, type Orders } from './orders.ts'
import { differs, feeOf, isAmount, ownAccounts } from './results.ts'

interface Sum {
  count: number
  total: bigint
}

/** The ledger beside the statements of one account, in the currency's smallest unit. */
export interface Reconciliation {
  account: string
  currency: string
  /** Dates of the first and the last balance. */
  from: string
  to: string
  opening: bigint
  closing: bigint
  /**
   * Payments of the ledger that left the account, those that came back, what banks kept of these, and all other entries:
   * `opening - sent + returned - fees + others` is `closing`.
   */
  sent: Sum
  returned: Sum
  fees: Sum
  others: Sum
  /** Payments that the ledger calls paid. */
  paid: Sum
  /** Paid by the ledger, and not in these statements: they are of another time. */
  paidElsewhere: Sum
  /** Sent, and neither paid nor refused, by the days since then. */
  open: { days: string; count: number; total: bigint }[]
  /** Why something does not add up. None names a person. */
  problems: string[]
}

const AGES: readonly (readonly [number, string])[] = [
  [2, 'up to 2 days'],
  [7, '3 to 7 days'],
  [30, '8 to 30 days'],
  [Number.POSITIVE_INFINITY, 'more than 30 days'],
]

/**
 * INV-PAY-6: compares the ledger with statements (camt.053), to the last cent. It changes nothing.
 * @param files in any order; a statement that is in several of them counts once
 * @throws Refusal
 */
export function reconcile(store: Store, files: readonly Iterable<Uint8Array>[], now: number): Reconciliation[] {
  const orders = bankOrders(store)
  const book = statementBook()
  const accounts = new Map<string, ReturnType<typeof newAccount>>()
  for (const chunks of files) {
    const own = ownAccounts(orders)
    let statement: Statement | null = null // null: its entries were counted before
    let ours: { order: Order; money: Money }[] = []
    readAnswers(chunks, answer => {
      if (answer.kind === 'status') throw notAStatement('a status report (pain.002)')
      if (!own.has(answer.account)) return
      if (answer.kind === 'statement') {
        statement = book.take(answer)
        return
      }
      if (!statement || !answer.isBooked) return
      if (answer.kind === 'entry') {
        ours.push(...paymentsIn(orders, answer))
        return
      }
      const both = `${answer.account} ${statement.currency}`
      const account = accounts.get(both) ?? newAccount()
      accounts.set(both, account)
      account.add(answer, ours)
      statement.sum += signed(answer)
      ours = []
    })
    own.requireOne()
  }
  const groups = Map.groupBy(book.all(), ({ account, currency }) => `${account} ${currency}`)
  return [...groups].map(([both, all]) => {
    const booked = accounts.get(both) ?? newAccount()
    const sorted = inOrder(all)
    const [first, last] = [sorted[0], sorted.at(-1)] as [Statement, Statement] // a group is never empty
    const { account, currency, from, start } = first
    // An account with several currencies pays each from its own money.
    const isShared = [...groups.values()].some(([other]) => other?.account === account && other.currency !== currency)
    const sent = orders.from(account).filter(({ settings }) => !isShared || settings.currency === currency)
    const ledger = compareWithLedger(sent, booked.payments, now)
    return {
      ...{ account, currency, from, to: last.to, opening: start, closing: last.end },
      ...{ sent: booked.sent, returned: booked.returned, fees: booked.fees, others: booked.others },
      ...ledger,
      problems: [...gapsIn(sorted), ...booked.problems, ...ledger.problems],
    }
  })
}

/** Payments of the ledger in an entry, or in a transaction of it. */
function paymentsIn(orders: Orders, entry: Extract<Answer, { kind: 'entry' }>): { order: Order; money: Money }[] {
  const { payment, group, account, isCredit, booked } = entry
  const order = payment === null ? null : orders.find(payment)
  if (order) return order.settings.debtor.account === account ? [{ order, money: isCredit ? booked : entry.money }] : []
  const inGroup = payment === null && group !== null && !isCredit ? (orders.bookedAs(group, booked) ?? []) : []
  return inGroup.map(one => {
    const { currency } = one.settings
    return { order: one, money: { amount: unscaleDecimal(BigInt(one.amount), currencyDecimals(currency)), currency } }
  })
}

const emptySum = (): Sum => ({ count: 0, total: 0n })
const addTo = (sum: Sum, units: bigint) => {
  sum.count++
  sum.total += units
}

/** The totals of one account's statements. */
function newAccount() {
  const [sent, returned, fees, others] = [emptySum(), emptySum(), emptySum(), emptySum()]
  const payments = new Map<string, { debits: number; credits: number }>()
  const problems: string[] = []
  return {
    ...{ sent, returned, fees, others, payments, problems },
    /** @param ours transactions of the entry that are payments of the ledger */
    add(entry: Extract<Answer, { kind: 'movement' }>, ours: readonly { order: Order; money: Money }[]) {
      const whole = unitsOf(entry.money)
      let rest = whole
      for (const { order, money } of ours) {
        const fee = entry.isCredit ? feeOf(money, order) : null
        if (fee === null && !isAmount(money, order)) problems.push(differs(money, order))
        if (fee) addTo(fees, fee)
        const found = payments.get(order.id) ?? { debits: 0, credits: 0 }
        payments.set(order.id, found)
        if (entry.isCredit) found.credits++
        else found.debits++
        // A payment in another currency is alone in its entry, which has what it cost.
        const units = money.currency === entry.money.currency ? unitsOf(money) : whole
        addTo(entry.isCredit ? returned : sent, units + (fee ?? 0n))
        rest -= units
      }
      if (rest !== 0n) addTo(others, entry.isCredit ? rest : -rest)
    },
  }
}

function compareWithLedger(
  orders: readonly (Order & { sentAt: string })[],
  booked: ReadonlyMap<string, { debits: number; credits: number }>,
  now: number,
) {
  const [paid, paidElsewhere] = [emptySum(), emptySum()]
  const open = AGES.map(([, days]) => ({ days, ...emptySum() }))
  const problems: string[] = []
  let unread = 0
  for (const order of orders) {
    const { id, state, answer, amount } = order
    const { debits, credits } = booked.get(id) ?? { debits: 0, credits: 0 }
    const isPaid = state === 'paid'
    if (isPaid) addTo(paid, BigInt(amount))
    if (isPaid && debits === 0) addTo(paidElsewhere, BigInt(amount))
    if (answer === 'misdirected')
      problems.push(`${id}: paid to another account than the approved one. Ask the bank who has the money`)
    else if (debits > 1) problems.push(`${id}: left the account ${debits} times. Ask the bank for the money back`)
    else if (answer !== 'returned' && (credits > 0 || (debits > 0 && !isPaid))) unread++
    else if (state === 'sent' || state === 'unknown') {
      const days = (now - Date.parse(order.sentAt)) / 86_400_000
      const age = open[AGES.findIndex(([max]) => days < max + 1)]
      if (age) addTo(age, BigInt(amount))
    }
  }
  if (unread > 0)
    problems.unshift(`these statements have news of payments (${unread}). Read them first: nexus pay results FILES`)
  return { paid, paidElsewhere, open: open.filter(({ count }) => count > 0), problems }
}
