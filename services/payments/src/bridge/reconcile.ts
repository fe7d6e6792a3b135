import type { Hex } from '@nexus/kit/canonical'
import { DAY_MS } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyCode, type Order } from '../formats/orders/order.ts'
import { contradictionsIn } from '../store/heard.ts'
import { type HoldReason, holdReasons } from '../store/holds.ts'
import type { Payment } from '../store/ledger.ts'
import type { OrderState } from '../store/orders.ts'

interface Sum {
  count: number
  /** Decimal text, in the currency's smallest unit. */
  total: string
}

/** The records of the same payments by the chain, the bridge's own ledger and the bank. */
export interface OrderReport {
  currency: string
  /** By the state on chain. */
  chain: Partial<Record<OrderState, Sum>>
  /** Payments that the ledger calls paid. */
  paid: Sum
  /** Payments that the bank booked, by its notifications and statements. Providers with spreadsheets have none. */
  booked: Sum
  /** Payments that the bank returned or took back, with what it kept. */
  returned: Sum
  /** Fees that banks kept of it. */
  fees: Sum
  /** Handed over, and neither paid nor refused, by the days since then. */
  unanswered: (Sum & { days: string })[]
  /** Where two of them contradict each other, with the IDs of the first orders, and of their payments at the provider. */
  differences: { problem: string; count: number; orders: Hex[]; payments?: string[] }[]
}

const AGES: readonly (readonly [number, string])[] = [
  [2, 'up to 2 days'],
  [7, '3 to 7 days'],
  [30, '8 to 30 days'],
  [Number.POSITIVE_INFINITY, 'more than 30 days'],
]
/** Banks answer within days. Older payments need somebody who asks. */
export const LATE_DAYS = 7
const MAX_NAMED = 20

interface Row {
  order_id: Hex
  payment_id: string
  state: OrderState
  terms: string
  sent_at: string | null
  is_handed: number
  ledger: Payment['state'] | null
  answer: string | null
  fee: string | null
  held: HoldReason | null
}

const CONTRADICTION =
  'both paid and refused by the provider: the bridge waits. Ask the provider, and write the result into decisions.csv'

/** States that cannot both be true for long, and what to do. */
function differenceOf({ state, ledger, is_handed: isHanded, held }: Row): string | null {
  if (state === 'sent' && held) return `not confirmed, because ${holdReasons[held]}`
  if (state === 'paid' && ledger === 'refused')
    return 'paid on chain, but the money came back: the bridge gives it back'
  if (state === 'paid' && isHanded && ledger !== 'paid') return 'paid on chain, but not by the ledger: ask the bank'
  if (state === 'returned' && ledger === 'paid')
    return 'given back on chain, but paid by the bank: ask the bank for the money'
  if (state === 'returned' && (ledger === 'sent' || ledger === 'unknown'))
    return 'given back on chain, and the bank may still pay it: ask the bank to cancel it'
  return null
}

const PAGE = 2_000

function* eachRow(store: Store): Generator<Row> {
  for (let after: string | undefined = ''; after !== undefined;) {
    const rows: Row[] = store.all<Row>(
      `SELECT order_id, payment_id, fiat_orders.state AS state, terms, sent_at, is_handed, payments.state AS ledger, answer,
     (SELECT max(fee) FROM payment_answers WHERE payment = payment_id AND said = 'returned') AS fee,
     (SELECT max(held_orders.reason) FROM held_orders WHERE held_orders.order_id = fiat_orders.order_id) AS held
     FROM fiat_orders LEFT JOIN payments ON id = payment_id WHERE order_id > ? ORDER BY order_id LIMIT ${PAGE}`,
      after,
    )
    yield* rows
    after = rows.at(-1)?.order_id
  }
}

/** INV-FIAT-9: every order counts once on each side, and each contradiction is named. It changes nothing. */
export function reconcileOrders(store: Store, nowMs: number): OrderReport[] {
  const reports = new Map<string, ReturnType<typeof newReport>>()
  const unclear = new Set(contradictionsIn(store))
  for (const row of eachRow(store)) {
    const { currency, amount } = JSON.parse(row.terms) as Omit<Order, 'amount'> & { amount: string } // by `addOrder`
    const code = currencyCode(currency)
    const report = reports.get(code) ?? newReport()
    reports.set(code, report)
    report.add(row, BigInt(amount), nowMs, unclear.has(row.payment_id))
  }
  return [...reports].map(([currency, report]) => ({ currency, ...report.result() }))
}

function newReport() {
  const sums = new Map<string, { count: number; total: bigint }>()
  const differences = new Map<string, Required<OrderReport['differences'][number]>>()
  const add = (name: string, amount: bigint) => {
    const { count, total } = sums.get(name) ?? { count: 0, total: 0n }
    sums.set(name, { count: count + 1, total: total + amount })
  }
  const sum = (name: string): Sum => ({ count: sums.get(name)?.count ?? 0, total: `${sums.get(name)?.total ?? 0n}` })
  return {
    add(row: Row, amount: bigint, nowMs: number, isUnclear: boolean) {
      add(`chain ${row.state}`, amount)
      if (row.ledger === 'paid') add('paid', amount)
      if (row.answer === 'booked' || row.answer === 'returned') add('booked', amount)
      if (row.answer === 'returned') add('returned', amount)
      if (row.fee !== null && row.fee !== '0') add('fees', BigInt(row.fee))
      if (row.sent_at !== null && (row.ledger === 'sent' || row.ledger === 'unknown')) {
        const days = (nowMs - Date.parse(row.sent_at)) / DAY_MS
        add(AGES.find(([max]) => days < max + 1)?.[1] ?? '', amount)
      }
      const problem = isUnclear ? CONTRADICTION : differenceOf(row)
      if (problem !== null) {
        const found = differences.get(problem) ?? { problem, count: 0, orders: [], payments: [] }
        differences.set(problem, found)
        if (++found.count > MAX_NAMED) return
        found.orders.push(row.order_id)
        found.payments.push(row.payment_id)
      }
    },
    result: () => ({
      chain: Object.fromEntries(
        (['open', 'sent', 'paid', 'returned'] as const)
          .filter(state => sums.has(`chain ${state}`))
          .map(state => [state, sum(`chain ${state}`)]),
      ),
      ...{ paid: sum('paid'), booked: sum('booked'), returned: sum('returned'), fees: sum('fees') },
      unanswered: AGES.filter(([, days]) => sums.has(days)).map(([, days]) => ({ days, ...sum(days) })),
      differences: [...differences.values()],
    }),
  }
}

/** Payments that the provider has had for more than a week without a clear answer. */
export const countLate = (store: Store, nowMs: number): number =>
  store.get<{ count: number }>(
    `SELECT count(*) AS count FROM fiat_orders JOIN payments ON id = payment_id
     WHERE payments.state IN ('sent', 'unknown') AND sent_at < ?`,
    new Date(nowMs - LATE_DAYS * DAY_MS).toISOString(),
  )?.count ?? 0
