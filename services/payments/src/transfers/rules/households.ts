import type { Store } from '@nexus/runtime/database/sqlite'
import { retypedKey, targetKey } from '../../formats/same-person.ts'
import { eachPayment, type ImportRow, type Payment } from '../../store/ledger.ts'
import type { Period } from './language.ts'
import type { Part } from './money.ts'

export interface Dated
  extends Pick<Payment, 'row' | 'person' | 'destination' | 'bank' | 'amount' | 'state' | 'replaces'> {
  /** The day it is paid: that of its wave, or else the day it was sent. */
  day: string
}

const COLUMNS =
  'row, person, destination, bank, amount, state, replaces, (SELECT day FROM waves WHERE payment = id) AS day'

/** @param sentOn today, for an import that has not been sent */
export function* datedPayments(store: Store, number: number, sentOn: string, rows?: Rows): Generator<Dated> {
  for (const found of eachPayment(store, number, { ...rows, columns: COLUMNS })) {
    const payment = found as Payment & { day: string } // the columns above
    if (!payment.day || payment.day < sentOn) payment.day = sentOn
    yield payment
  }
}

/** The first and the last. */
export interface Rows {
  from: number
  to: number
}

const NONE: readonly Part[] = []

/**
 * What the households in some rows of an import get from approved imports in a period. A payment is a household's if it has its ID, however typed, or its number.
 * Only refused payments do not count.
 * @returns the payments to the household of a row
 * @throws if payments of the period were erased
 */
export function otherPayments(
  store: Store,
  { number, rows, today }: { number: number; rows: Rows; today: string },
  period: Period,
): (row: number) => readonly Part[] {
  const imports = importsSince(store, period.around(today)[0], today)
  if (imports.length === 0) return () => NONE
  /** Several rows can have spellings of one ID. */
  const byPerson = new Map<string, number[]>()
  const byTarget = new Map<string, number>()
  const spanOfDay = new Map<string, readonly [string, string]>()
  const households = new Map<number, { span: readonly [string, string]; parts: readonly Part[] }>()
  for (const { row, person, destination, bank, day } of datedPayments(store, number, today, rows)) {
    const span = spanOfDay.get(day) ?? period.around(day)
    spanOfDay.set(day, span)
    households.set(row, { span, parts: NONE })
    const key = retypedKey(person)
    byPerson.set(key, [...(byPerson.get(key) ?? []), row])
    byTarget.set(targetKey(destination, bank), row)
  }
  for (const other of imports) {
    const { currency, sentOn } = other
    if (other.erasedAt !== null)
      throw new Error(`import ${other.number} was erased, so nobody knows what it paid to whom`)
    const append = appender(currency, sentOn)
    for (const { person, destination, bank, amount, state, day } of datedPayments(store, other.number, sentOn)) {
      if (state === 'refused') continue
      for (const row of new Set([
        ...(byPerson.get(retypedKey(person)) ?? []),
        byTarget.get(targetKey(destination, bank)),
      ])) {
        const household = households.get(row ?? -1)
        if (household && day >= household.span[0] && day <= household.span[1])
          household.parts = append(household.parts, amount)
      }
    }
  }
  return row => households.get(row)?.parts ?? NONE
}

/** Approved imports that have, or may have, a payment on this day or later. */
const importsSince = (store: Store, from: string, today: string) =>
  store
    .all<ImportRow & { lastDay: string | null }>(
      `SELECT number, currency, sentAt, approvedAt, erasedAt,
         (SELECT max(day) FROM waves JOIN payments ON id = payment WHERE import = number) AS lastDay
       FROM imports WHERE approvedAt IS NOT NULL ORDER BY number`,
    )
    .map(one => ({ ...one, sentOn: (one.sentAt ?? (one.erasedAt && one.approvedAt) ?? today).slice(0, 10) }))
    .filter(({ sentOn, lastDay }) => sentOn >= from || (lastDay ?? '') >= from)

const MAX_SHARED = 1_000

/** Most households got the same amounts, so they share one list. */
function appender(currency: string, day: string): (parts: readonly Part[], amount: string) => readonly Part[] {
  const known = new Map<readonly Part[], Map<string, readonly Part[]>>()
  let shared = 0
  return (parts, amount) => {
    const found = known.get(parts)?.get(amount)
    if (found) return found
    const longer = [...parts, { units: BigInt(amount), currency, day }]
    if (shared++ < MAX_SHARED) known.set(parts, (known.get(parts) ?? new Map()).set(amount, longer))
    return longer
  }
}
