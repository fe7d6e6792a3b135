import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { listReadings } from '../formats/currency.ts'

/** What a provider or bank said that it charged for a payment. Without a row, the fee is unknown. */
export const paymentFeesMigration = `
  CREATE TABLE payment_fees (payment TEXT PRIMARY KEY, amount TEXT NOT NULL, currency TEXT NOT NULL) STRICT`
/** Rows are only added: a later one corrects an earlier one. */
export const statedFeesMigration = `
  CREATE TABLE stated_fees (
    number INTEGER PRIMARY KEY AUTOINCREMENT, import INTEGER NOT NULL, amount TEXT NOT NULL, currency TEXT NOT NULL,
    source TEXT NOT NULL, statedBy TEXT NOT NULL, statedAt TEXT NOT NULL
  ) STRICT`

/** Reading a reply again adds nothing. Of two fees the higher stays, so the order of files does not matter. */
export function keepFee(store: Store, payment: string, units: bigint, currency: string): void {
  const known = store.get<{ amount: string }>('SELECT amount FROM payment_fees WHERE payment = ?', payment)
  if (known && BigInt(known.amount) >= units) return
  store.run(
    `INSERT INTO payment_fees (payment, amount, currency) VALUES (?, ?, ?)
     ON CONFLICT (payment) DO UPDATE SET amount = excluded.amount, currency = excluded.currency`,
    payment,
    `${units}`,
    currency,
  )
}

export interface StatedFees {
  /** Decimal text, in the currency's smallest unit. */
  amount: string
  currency: string
  source: string
  statedBy: string
  statedAt: string
}

/**
 * Records all fees of an import, such as from an invoice. They count in place of those that replies name.
 * @param stated.amount such as `1,250`, in the import's currency, or `12 USD`
 * @throws NexusError `not-sent`, `bad-amount`, `no-source`, `unknown-currency`
 */
export function stateFees(
  store: Store,
  stated: { number: number; amount: string; source: string; by: string; at: string },
): StatedFees {
  const { number, by, at } = stated
  const source = stated.source.trim()
  const found = store.get<{ currency: string }>(
    'SELECT currency FROM imports WHERE number = ? AND sentAt IS NOT NULL',
    number,
  )
  if (!found)
    throw refusal('not-sent', `this ledger has sent no import ${number}`, { number }, [
      { name: 'showImports', value: true },
    ])
  const text = stated.amount.trim().toUpperCase()
  const currency = /^[A-Z]{3}|[A-Z]{3}$/.exec(text)?.[0] ?? found.currency
  const [units, other] = listReadings(text, currency)
  if (units === undefined || units < 0n || other !== undefined)
    throw inputError('bad-amount', `invalid amount "${stated.amount}": write it like 1250, 12.50 or "12 USD"`)
  if (source === '')
    throw refusal('no-source', 'say where the fees are from', {}, [{ name: 'source', value: 'invoice 17' }])
  store.run(
    'INSERT INTO stated_fees (import, amount, currency, source, statedBy, statedAt) VALUES (?, ?, ?, ?, ?, ?)',
    number,
    `${units}`,
    currency,
    source,
    by,
    at,
  )
  return { amount: `${units}`, currency, source, statedBy: by, statedAt: at }
}

export interface Fees {
  /** In the smallest unit, by currency. */
  sums: Map<string, bigint>
  /** Payments that are or may be paid, and whose fee nobody named. Unless it is 0, the sums are only a part. */
  missing: number
  stated: StatedFees | null
}

/** All fees of an import: the stated ones, or else those of its payments and what banks kept of returned money. */
export function importFees(store: Store, number: number, currency: string): Fees {
  const stated = store.get<StatedFees>(
    'SELECT amount, currency, source, statedBy, statedAt FROM stated_fees WHERE import = ? ORDER BY number DESC LIMIT 1',
    number,
  )
  if (stated) return { sums: new Map([[stated.currency, BigInt(stated.amount)]]), missing: 0, stated: { ...stated } }
  const sums = new Map([[currency, 0n]])
  const charged = store.all<{ amount: string; currency: string; count: number }>(
    `SELECT payment_fees.amount, currency, count(*) AS count FROM payment_fees JOIN payments ON id = payment WHERE import = ?
     GROUP BY payment_fees.amount, currency`,
    number,
  )
  for (const one of charged)
    sums.set(one.currency, (sums.get(one.currency) ?? 0n) + BigInt(one.amount) * BigInt(one.count))
  const returned = store.all<{ payment: string; fee: string }>(
    "SELECT payment, fee FROM payment_answers JOIN payments ON id = payment WHERE import = ? AND said = 'returned' AND fee <> '0' ORDER BY number",
    number,
  )
  // A notification and a statement name the same return.
  const kept = new Map(returned.map(({ payment, fee }) => [payment, BigInt(fee)]))
  for (const fee of kept.values()) sums.set(currency, (sums.get(currency) ?? 0n) + fee)
  const counted = store.get<{ missing: number }>(
    `SELECT count(CASE WHEN payment IS NULL AND (state <> 'refused' OR ? = 0) THEN 1 END) AS missing
     FROM payments LEFT JOIN payment_fees ON id = payment WHERE import = ?
     AND (part IS NOT NULL OR state = 'approved' OR state <> 'imported' AND import IN (SELECT import FROM payout_batches))`,
    charged.length, // a refusal is free only with a provider that names fees
    number,
  )
  return { sums, missing: counted?.missing ?? 0, stated: null }
}
