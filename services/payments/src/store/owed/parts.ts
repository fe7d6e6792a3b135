/** Payments of which only a part arrived, or a part came back. Each movement is an answer, so the order and number of readings do not matter. */
import { hash } from 'node:crypto'
import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../../formats/currency.ts'
import { type Heard, hear, heardOf } from '../heard.ts'
import type { Payment } from '../ledger.ts'

export interface Movement {
  /** Negative if the money came back. */
  units: bigint
  receipt: string
  day: string
}

const SOURCE = /^moved (-?\d+) (receipt|row) /

/** One report can have receipts, and another the same movements without them. */
function sumMovements(heard: readonly Heard[]): { out: bigint; back: bigint } {
  const sums = { out: 0n, back: 0n }
  const moved = heard.map(({ source }) => SOURCE.exec(source)).filter(match => match !== null)
  for (const [units, all] of Map.groupBy(moved, match => BigInt(match[1] ?? 0))) {
    const receipts = all.filter(match => match[2] === 'receipt').length
    const total = units * BigInt(Math.max(receipts, all.length - receipts))
    if (total > 0n) sums.out += total
    else sums.back -= total
  }
  return sums
}

/** What the person has of a payment; null if no part explains its state. A whole return and a decision of two people overrule parts. */
function countReceived({ amount, state }: Pick<Payment, 'amount' | 'state'>, heard: readonly Heard[]): bigint | null {
  const overruled = heard.findLastIndex(({ said }) => said === 'returned' || said.startsWith('found'))
  const { out, back } = sumMovements(heard.slice(overruled + 1))
  const gross = state === 'paid' ? BigInt(amount) : out
  if (gross === 0n || gross > BigInt(amount) || heard.some(({ said }) => said === 'returned')) return null
  return gross > back ? gross - back : 0n
}

/** Records the movements that one file has for a payment. @returns what people must know, or null */
export function takeMovements(
  store: Store,
  id: string,
  movements: readonly Movement[],
  currency: string,
): string | null {
  const read = () => store.get<Payment>('SELECT amount, state FROM payments WHERE id = ?', id)
  const seen = new Map<bigint, number>()
  for (const { units, receipt, day } of movements) {
    seen.set(units, (seen.get(units) ?? 0) + 1)
    const key = /[1-9]/.test(receipt)
      ? `receipt ${hash('sha256', id + receipt).slice(0, 16)}`
      : `row ${seen.get(units)}`
    const reason = units > 0n ? 'paid, but the results have another amount' : 'a part came back'
    hear(store, id, { said: 'unknown', source: `moved ${units} ${key}`, reason, receipt, day })
  }
  const amount = BigInt(read()?.amount ?? 0)
  if (sumMovements(heardOf(store, id)).out === amount) hear(store, id, { said: 'settled', source: 'its parts' })
  const payment = read()
  const received = payment ? countReceived(payment, heardOf(store, id)) : null
  if (received === amount) return null
  if (received === null) return `${id}: the results have amounts that do not add up to it. Ask the provider`
  return `${id}: the person has ${moneyText(received, currency)} of ${moneyText(amount, currency)}, and ${moneyText(amount - received, currency)} are owed. Once the provider confirms that, import the list again, and choose to pay the rests`
}

export interface PartPayment extends Pick<Payment, 'id' | 'import' | 'state'> {
  amount: bigint
  received: bigint
  /** The payments of its rest, oldest first. */
  completions: Pick<Payment, 'id' | 'amount' | 'state' | 'import'>[]
}

/** The ledger's payments with parts, by ID. */
export function findParts(store: Store): Map<string, PartPayment> {
  const found = new Map<string, PartPayment>()
  const payments = store.all<Payment>(
    `SELECT id, import, amount, state FROM payments
     WHERE id IN (SELECT payment FROM payment_answers WHERE said = 'unknown' AND source LIKE 'moved %')`,
  )
  for (const payment of payments) {
    const { id, state } = payment
    const completions = store.all<Payment>(
      'SELECT id, amount, state, import FROM payments WHERE completes = ? ORDER BY import',
      id,
    )
    const amount = BigInt(payment.amount)
    const isGone = state === 'refused' && completions.length > 0
    const received = countReceived(payment, heardOf(store, id)) ?? (isGone ? 0n : null)
    if (received !== null) found.set(id, { id, import: payment.import, state, amount, received, completions })
  }
  return found
}

/** What is left once the payments of the rest in these states arrive. Negative if the person then has too much. */
export const countRest = (
  part: PartPayment,
  states: readonly Payment['state'][] = ['approved', 'sent', 'unknown', 'paid'],
): bigint =>
  part.completions.reduce(
    (rest, one) => (states.includes(one.state) ? rest - BigInt(one.amount) : rest),
    part.amount - part.received,
  )

/** Parts can arrive after a rest or a retry was approved. That payment is then not sent. */
export function leaveOutOverpayments(store: Store, number: number): void {
  const parts = findParts(store)
  if (parts.size === 0 && !store.get('SELECT id FROM payments WHERE completes IS NOT NULL LIMIT 1')) return
  const followers = store.all<Payment>(
    "SELECT id, completes, replaces FROM payments WHERE import = ? AND state = 'approved' AND (completes IS NOT NULL OR replaces IS NOT NULL)",
    number,
  )
  for (const { id, completes, replaces } of followers) {
    const part = parts.get(completes ?? '')
    const isDue = !parts.has(replaces ?? '') && (!completes || (part !== undefined && countRest(part) >= 0n))
    if (!isDue)
      store.run(
        "UPDATE payments SET state = 'refused', reason = 'not sent: more of the earlier payment arrived' WHERE id = ?",
        id,
      )
  }
}

/** Names the rests that were paid although more of the first payment arrived. A provider's database has no rests. */
export function describeOverpaid(store: Store, isAnswered: (id: string) => boolean, currency: string): string[] {
  if (store.get<Payment>('SELECT * FROM payments LIMIT 1')?.completes === undefined) return []
  return [...findParts(store).values()].flatMap(part => {
    const rests = part.completions.filter(({ state }) => state === 'paid').map(({ id }) => id)
    const excess = -countRest(part, ['paid'])
    if (excess <= 0n || ![part.id, ...rests].some(isAnswered)) return []
    return `${part.id}: ${moneyText(excess, currency)} paid twice. The same person also got ${rests.join(' and ')}`
  })
}
