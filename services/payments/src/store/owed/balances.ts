import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../../formats/currency.ts'
import type { Payment } from '../ledger.ts'
import { listHeld } from './held.ts'
import { findParts, type PartPayment } from './parts.ts'

/** In the currency's smallest unit. `owed` = `paid` + `inFlight` + `unknown` + `open`. */
export interface Balance {
  currency: string
  owed: bigint
  paid: bigint
  inFlight: bigint
  unknown: bigint
  /** Not sent yet, refused, held, or the rest of a part. */
  open: bigint
  /** What people got beyond what they were owed. It is not in `paid`. */
  paidTwice: bigint
}

type Attempt = Pick<Payment, 'id' | 'amount' | 'state' | 'replaces' | 'completes'> & { currency: string }
const FIGURE = {
  imported: 'open',
  approved: 'open',
  refused: 'open',
  sent: 'inFlight',
  unknown: 'unknown',
  paid: 'paid',
} as const

/** Payments that are not the only word on their amount. They are taken out of the database's sums, and counted by their amount owed. */
const LINKED = `id IN (
  SELECT id FROM payments WHERE replaces IS NOT NULL UNION ALL SELECT replaces FROM payments WHERE replaces IS NOT NULL
  UNION ALL SELECT id FROM payments WHERE completes IS NOT NULL
  UNION ALL SELECT payment FROM payment_answers WHERE said = 'unknown' AND source LIKE 'moved %')`

/** What the programme owes in each currency, and where that money is. An amount counts once, however many attempts it took. */
export function balances(store: Store, purpose?: string): Balance[] {
  const all = new Map<string, Balance>()
  const add = (currency: string, figure: Exclude<keyof Balance, 'currency' | 'owed'>, units: bigint) => {
    const balance = all.get(currency) ?? {
      currency,
      owed: 0n,
      paid: 0n,
      inFlight: 0n,
      unknown: 0n,
      open: 0n,
      paidTwice: 0n,
    }
    all.set(currency, balance)
    balance[figure] += units
    if (figure !== 'paidTwice') balance.owed += units
  }
  const from = "FROM payments JOIN imports ON number = import WHERE ? IN ('', purpose)"
  const groups = store.all<Attempt & { count: number }>(
    `SELECT currency, state, amount, count(*) AS count ${from} GROUP BY currency, state, amount`,
    purpose ?? '',
  )
  for (const { currency, state, amount, count } of groups) add(currency, FIGURE[state], BigInt(amount) * BigInt(count))
  for (const held of listHeld(store))
    if (!purpose || held.purpose === purpose) add(held.currency, 'open', BigInt(held.amount))

  const parts = findParts(store)
  const linked = store.all<Attempt>(
    `SELECT id, amount, state, replaces, completes, currency ${from} AND ${LINKED} ORDER BY import`,
    purpose ?? '',
  )
  for (const { currency, state, amount } of linked) add(currency, FIGURE[state], -BigInt(amount))
  for (const attempts of groupAttempts(linked)) {
    // A retry can correct the amount.
    const stated =
      attempts.findLast(one => !one.completes && one.state !== 'refused') ?? attempts.findLast(one => !one.completes)
    if (!stated) continue
    let left = BigInt(stated.amount)
    for (const figure of ['paid', 'unknown', 'inFlight'] as const)
      for (const attempt of attempts) {
        const units = countAs(figure, attempt, parts.get(attempt.id))
        const due = attempt.currency !== stated.currency ? 0n : units < left ? units : left
        add(attempt.currency, figure, due)
        if (figure === 'paid') add(attempt.currency, 'paidTwice', units - due)
        left -= due
      }
    add(stated.currency, 'open', left)
  }
  return [...all.values()]
}

function countAs(figure: string, { state, amount }: Attempt, part: PartPayment | undefined): bigint {
  if (part) return figure === 'paid' ? part.received : 0n
  return FIGURE[state] === figure ? BigInt(amount) : 0n
}

/** @param attempts oldest first */
function groupAttempts(attempts: readonly Attempt[]): Iterable<Attempt[]> {
  const firsts = new Map<string, string>()
  for (const { id, replaces, completes } of attempts) firsts.set(id, firsts.get(completes ?? replaces ?? '') ?? id)
  return Map.groupBy(attempts, ({ id }) => firsts.get(id)).values()
}

const WORDS = [
  ['paid', 'paid'],
  ['inFlight', 'in flight'],
  ['unknown', 'unknown'],
  ['open', 'open'],
] as const

export function balanceText(balance: Balance): string {
  const money = (units: bigint) => moneyText(units, balance.currency)
  const parts = WORDS.filter(([figure]) => balance[figure] > 0n).map(
    ([figure, word]) => `${money(balance[figure])} ${word}`,
  )
  const twice = balance.paidTwice > 0n ? `; ${money(balance.paidTwice)} paid twice` : ''
  return `${money(balance.owed)} = ${parts.join(' + ') || 'nothing'}${twice}`
}
