/**
 * Finds payments by person or by account, without decrypting those of anybody else.
 *
 * SQL can only compare encrypted text for equality, and one ID or account has several spellings, such as `0012` and `12`. So a payment
 * whose spelling is not the common one also has that, as its alias. An alias is a column of the payment, and leaves the ledger with it.
 */
import type { Store, Value } from '@nexus/runtime/database/sqlite'
import { personKey, withoutZeros } from '../formats/same-person.ts'
import { personal } from './encryption/personal.ts'
import type { PaymentState } from './verdict.ts'

const PERSON_KEY = "coalesce(nullif(personAlias, ''), person)"

/** An alias is empty if the spelling is the common one. It is null until `completeAliases` has read the payment, which needs the key. */
export const aliasesMigration = `
  ALTER TABLE payments ADD COLUMN personAlias TEXT;
  ALTER TABLE payments ADD COLUMN destinationAlias TEXT;
  CREATE INDEX payments_by_person ON payments ((${PERSON_KEY}));
  CREATE INDEX payments_by_destination_alias ON payments (destinationAlias) WHERE destinationAlias <> '';
  CREATE INDEX payments_without_aliases ON payments (id) WHERE personAlias IS NULL`

export const ALIASES = ['personAlias', 'destinationAlias'] as const

/** The values of `ALIASES` for a payment, as the ledger keeps them. */
export function aliasesOf(store: Store, person: string, destination: string): Value[] {
  const alias = (text: string, common: string) => (common === text ? '' : personal(store, common))
  return [alias(person, personKey(person)), alias(destination, withoutZeros(destination))]
}

const KEYS_AT_ONCE = 500
const MARKS = Array.from({ length: KEYS_AT_ONCE }, () => '?').join(', ')

/** Fills the list up with nulls, which match nothing, so that one prepared statement serves every length. */
const forMarks = (values: readonly Value[]): Value[] =>
  Array.from({ length: KEYS_AT_ONCE }, (_, n) => values[n] ?? null)

function* inLookups(store: Store, keys: ReadonlySet<string>): Generator<Value[]> {
  const all = [...keys]
  for (let first = 0; first < all.length; first += KEYS_AT_ONCE)
    yield forMarks(all.slice(first, first + KEYS_AT_ONCE).map(key => personal(store, key)))
}

/** Gives aliases to the payments of earlier releases. Each search begins with it, because such a release can still be writing to a shared ledger. */
function completeAliases(store: Store): void {
  const select = `SELECT id, person, destination FROM payments WHERE personAlias IS NULL LIMIT ${KEYS_AT_ONCE}`
  const readPage = () => store.all<Record<'id' | 'person' | 'destination', string>>(select)
  const update = 'UPDATE payments SET personAlias = ?, destinationAlias = ?'
  if (!store.get(select)) return
  store.atomically(() => {
    for (let page = readPage(); page.length > 0; page = readPage()) {
      const common: string[] = []
      for (const { id, person, destination } of page) {
        const aliases = aliasesOf(store, person, destination)
        if (aliases.every(alias => alias === '')) common.push(id)
        else store.run(`${update} WHERE id = ?`, ...aliases, id)
      }
      store.run(`${update} WHERE id IN (${MARKS})`, '', '', ...forMarks(common))
    }
  })
}

const APPROVED_BEFORE = 'SELECT number FROM imports WHERE approvedAt IS NOT NULL AND number < ?'

/** Whether any payment was approved before this import. */
export const hasEarlierPayments = (store: Store, before: number): boolean =>
  store.get(`${APPROVED_BEFORE} AND EXISTS (SELECT 1 FROM payments WHERE import = number) LIMIT 1`, before) !==
  undefined

interface Transfer {
  import: number
  destination: string
  bank: string
  amount: string
}

export type LastPayment = Transfer & { person: string; name: string; currency: string }

/** The last approved payment of each of these people before an import, by `personKey`. */
export function findLastPayments(store: Store, people: readonly string[], before: number): Map<string, LastPayment> {
  completeAliases(store)
  const last = new Map<string, LastPayment>()
  // The plus keeps SQLite from walking through whole imports by their index.
  const sql = `SELECT import, person, name, destination, bank, amount, currency FROM (
      SELECT import, person, name, destination, bank, amount,
        row_number() OVER (PARTITION BY ${PERSON_KEY} ORDER BY import DESC, row DESC) AS recency
      FROM payments WHERE ${PERSON_KEY} IN (${MARKS}) AND +import IN (${APPROVED_BEFORE})
    ) AS earlier JOIN imports ON number = import WHERE recency = 1`
  for (const keys of inLookups(store, new Set(people.map(personKey))))
    for (const payment of store.all<LastPayment>(sql, ...keys, before)) last.set(personKey(payment.person), payment)
  return last
}

export type PaymentTo = Transfer & { state: PaymentState }

/** Each payment of these imports that goes to one of these numbers, in any spelling and at any bank. */
export function* findPaymentsTo(
  store: Store,
  destinations: Iterable<string>,
  imports: readonly number[],
): Generator<PaymentTo> {
  completeAliases(store)
  const select = `SELECT import, destination, bank, amount, state FROM payments WHERE +import IN (${imports.join(', ')})`
  const sql = `${select} AND destinationAlias = '' AND destination IN (${MARKS})
    UNION ALL ${select} AND destinationAlias <> '' AND destinationAlias IN (${MARKS})`
  for (const keys of inLookups(store, new Set(Iterator.from(destinations).map(withoutZeros))))
    yield* store.all<PaymentTo>(sql, ...keys, ...keys)
}
