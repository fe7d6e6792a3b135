import { accessSync, closeSync, constants, existsSync, mkdirSync, openSync } from 'node:fs'
import { inputError, NexusError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { isPostgresUrl, openPostgres } from '@nexus/runtime/database/postgres'
import { openStore, type Store, type StoreOptions } from '@nexus/runtime/database/sqlite'
import type { NameCheck, NameResult } from '../formats/name-check.ts'
import type { Template } from '../formats/template.ts'
import { agentsMigration } from './agent-drafts.ts'
import { approversMigration } from './approvers.ts'
import { payoutsMigration } from './batches.ts'
import { convert } from './encryption/convert.ts'
import { chosenKeyFile, findVaultKey, keyMigration, readKeyRecord } from './encryption/key.ts'
import { closePayouts, requireLostKey } from './encryption/lost-key.ts'
import { type KeyOptions, unlock, unlockTrial } from './encryption/open.ts'
import { personal } from './encryption/personal.ts'
import { paymentFeesMigration, statedFeesMigration } from './fees.ts'
import { handoversMigration } from './handovers.ts'
import { heardDetailsMigration, heardMigration } from './heard.ts'
import { openLedgerJournal } from './journal/payments.ts'
import { identityMigration } from './ledger-identity.ts'
import { outboxMigrations } from './outbox.ts'
import { ledgerFile } from './place.ts'
import { ratesMigration } from './rates.ts'
import { bridgeOnlyMigrations } from './tables/bridge.ts'
import { cashMigration, missingListsMigration } from './tables/cash.ts'
import { cashStepsMigration, deskMigration } from './tables/desk.ts'
import { journalMigration } from './tables/journal.ts'
import { limitsMigration } from './tables/limits.ts'
import { listsMigration } from './tables/lists.ts'
import { bookMigrations } from './tables/migrations.ts'
import { payeesMigration, registerMigration } from './tables/register.ts'
import { replyChoicesMigration } from './tables/replies.ts'
import { rulesMigration } from './tables/rules.ts'
import { screeningsMigration } from './tables/sanctions.ts'
import { trackTransactions } from './transactions.ts'
import type { PaymentState } from './verdict.ts'
import { wavesMigration } from './waves.ts'
import { wholeFileMigration } from './whole-file.ts'

export type { PaymentState } from './verdict.ts'

export interface Payment {
  id: string
  import: number
  row: number
  person: string
  name: string
  destination: string
  bank: string
  /** Decimal text, in the currency's smallest unit. */
  amount: string
  /** Which of the provider's files has it, from 1. Null before it is sent. */
  part: number | null
  state: PaymentState
  /** The provider's reason. */
  reason: string
  /** Where the person lives, if a bank needs it. */
  town: string
  country: string
  /** As in `Person`; empty if the list has none. */
  birthDate?: string
  nationality?: string
  verification?: string
  phone?: string
  language?: string
  /** The furthest that was said of it: see `verdict.ts`. */
  answer: string
  /** The refused payment that this one replaces. */
  replaces: string | null
  /** The payment of which only a part arrived, and whose rest this one pays. */
  completes?: string | null
}

export interface ImportRow {
  number: number
  purpose: string
  file: string
  /** As it was at the import: sending again gives the same bytes even if the template was changed. */
  template: string
  currency: string
  importedBy: string
  importedAt: string
  approvedBy: string | null
  approvedAt: string | null
  sentAt: string | null
  isReplaced: 0 | 1
  erasedAt: string | null
  /** The AI agent that prepared it, which is then also `importedBy` until a person answers for it. */
  agent: string | null
  refusedBy: string | null
  refusedAt: string | null
  /** Of the rules that it passed at its approval; null if the ledger had none. */
  rulesHash: string | null
}

export const ledgerMigrations = [
  `CREATE TABLE imports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    purpose TEXT NOT NULL,
    file TEXT NOT NULL,
    template TEXT NOT NULL,
    currency TEXT NOT NULL,
    importedBy TEXT NOT NULL,
    importedAt TEXT NOT NULL,
    approvedBy TEXT,
    approvedAt TEXT,
    sentAt TEXT,
    isReplaced INTEGER NOT NULL DEFAULT 0
  ) STRICT;
  CREATE TABLE payments (
    id TEXT PRIMARY KEY,
    import INTEGER NOT NULL REFERENCES imports,
    row INTEGER NOT NULL,
    person TEXT NOT NULL,
    name TEXT NOT NULL,
    destination TEXT NOT NULL,
    bank TEXT NOT NULL,
    amount TEXT NOT NULL,
    part INTEGER,
    state TEXT NOT NULL CHECK (state IN ('imported', 'approved', 'sent', 'paid', 'refused', 'unknown')),
    reason TEXT NOT NULL DEFAULT '',
    replaces TEXT
  ) STRICT;
  CREATE INDEX paymentsOfImport ON payments (import, row);
  CREATE INDEX paymentsByDestination ON payments (destination)`,
  `ALTER TABLE payments ADD COLUMN town TEXT NOT NULL DEFAULT '';
  ALTER TABLE payments ADD COLUMN country TEXT NOT NULL DEFAULT '';
  ALTER TABLE payments ADD COLUMN answer TEXT NOT NULL DEFAULT ''`,
]

/** When the payments of an import were erased. */
const erasedMigration = 'ALTER TABLE imports ADD COLUMN erasedAt TEXT'

/** The banks' answers about names, by the question: a corrected name needs a new answer. The bridge has no such table, because it keeps no names. */
const namesMigration = `
  CREATE TABLE name_checks (
    name TEXT NOT NULL, destination TEXT NOT NULL, bank TEXT NOT NULL, result TEXT NOT NULL, found TEXT NOT NULL,
    PRIMARY KEY (name, destination, bank)
  ) STRICT`
// A later one must go to `bookMigrations`.
const outboxMigration = outboxMigrations.slice(0, 2).join(';')
const listMigrations = [
  ...ledgerMigrations,
  namesMigration,
  wavesMigration,
  heardMigration,
  heardDetailsMigration,
  approversMigration,
  erasedMigration,
  agentsMigration,
  keyMigration,
  ratesMigration,
  rulesMigration,
  identityMigration,
  listsMigration,
  screeningsMigration,
  outboxMigration,
  wholeFileMigration,
  handoversMigration,
  limitsMigration,
  replyChoicesMigration,
  paymentFeesMigration,
  statedFeesMigration,
  deskMigration,
  cashMigration,
  missingListsMigration,
  journalMigration,
  registerMigration,
  payoutsMigration,
  cashStepsMigration,
  payeesMigration,
]
export const migrations = [...listMigrations, ...bridgeOnlyMigrations, ...bookMigrations]

/** Continues the released migrations of a bridge's own database, so that it has the book's tables. */
export const withBookTables = (released: readonly string[]): string[] => [
  ...released,
  ...listMigrations.filter(one => one !== outboxMigration && !released.includes(one)),
  ...bookMigrations,
]

/** In a database there always is one: it is made with the connection. */
export const hasLedger = (folder: string): boolean => isPostgresUrl(folder) || existsSync(ledgerFile(folder))

/** With SQLite's 2 MB, a long list writes each page of the indexes many times. Only pages that are used take memory. */
const CACHE_KIB = 64 * 1024

/** Work that lets a payment leave must not set `skipsCheck`: a damaged ledger could pay people again. */
export type LedgerOptions = KeyOptions & Pick<StoreOptions, 'skipsCheck'>

/**
 * Opens the ledger in a folder, or makes one. Only its owner can read it. The URL of a PostgreSQL database gives the ledger there, which several people
 * can use at once. `null` keeps it in memory, to try something.
 * @throws NexusError `no-ledger-key`, `wrong-ledger-key` without its key, or `unusable-key-file` if a new one gets none
 */
export function openLedger(folder: string | null, { skipsCheck = false, ...options }: LedgerOptions = {}): Store {
  if (folder === null) return unlockTrial(openStore(':memory:', migrations))
  const store = openTables(folder, { sharing: 'keep', skipsCheck })
  if (!isPostgresUrl(folder)) orClose(store, () => store.run(`PRAGMA cache_size = -${CACHE_KIB}`))
  const keyed = { ...options, keyFile: options.keyFile ?? orClose(store, () => findVaultKey(store, folder)) }
  return openLedgerJournal(trackTransactions(unlock(store, folder, keyed), folder), folder, keyed)
}

/** Opens a ledger as a book: shared between processes, and encrypted, with the vault's key if it has none yet. It has no journal. */
export function openSharedLedger(place: string, vaultKey: string): Store {
  const store = openTables(place, { sharing: 'start' })
  const keyFile = orClose(store, () => {
    if (!readKeyRecord(store)) convert(store, place, vaultKey)
    return findVaultKey(store, place, vaultKey)
  })
  return trackTransactions(unlock(store, place, { keyFile }), place)
}

/** Closes the store if the work fails. */
export function orClose<T>(store: Store, work: () => T): T {
  try {
    return work()
  } catch (error) {
    store.close()
    throw error
  }
}

/** Encrypts a ledger's personal data, all or nothing. @returns how many rows had plain text, and where the key was first */
export function encryptLedger(folder: string, keyFile = chosenKeyFile()): { rows: number; keyFile: string } {
  const store = openTables(folder)
  try {
    return { rows: convert(store, folder, keyFile), keyFile: ledgerKeyFile(store) ?? '' }
  } finally {
    store.close()
  }
}

/** Starts a ledger in place of one whose key is lost. @returns the purposes that it refuses to pay again */
export function succeedLedger(lost: string, folder: string, at: string): string[] {
  if (lost === folder) throw inputError('ledger-not-empty', 'the new ledger needs a folder or database of its own')
  const old = openTables(lost)
  try {
    requireLostKey(old, lost)
    const successor = openLedger(folder)
    try {
      return closePayouts(old, successor, folder, at)
    } finally {
      successor.close()
    }
  } finally {
    old.close()
  }
}

/** Where the key was when the ledger was encrypted; null for a plain ledger. */
export const ledgerKeyFile = (store: Store): string | null => readKeyRecord(store)?.keyFile ?? null

export const LEDGER_SCHEMA = 'nexus_payments'

function openTables(folder: string, options: StoreOptions = { sharing: 'keep' }): Store {
  if (isPostgresUrl(folder)) return openPostgres(folder, LEDGER_SCHEMA, migrations)
  const file = ledgerFile(folder)
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    // Closing a file drops all locks that this process has on it.
    if (existsSync(file)) accessSync(file, constants.W_OK)
    else closeSync(openSync(file, 'a', 0o600)) // SQLite gives its journal the same mode
  } catch (cause) {
    throw inputError('ledger-unusable', `${file} cannot be written: ${(cause as Error).message}`, { file }, cause)
  }
  try {
    return openStore(file, migrations, options)
  } catch (cause) {
    if (!(cause instanceof NexusError) || cause.code !== 'store-damaged') throw cause
    const advice = 'put back the newest copy, and do not start a new ledger: it would pay people again'
    throw inputError('ledger-damaged', `${file} is damaged: ${advice}`, { file }, cause)
  }
}

class Undo extends Error {}

/** Does the work, and undoes it if this is only a trial. */
export function attempt<T>(store: Store, isTrial: boolean, work: () => T): T {
  if (!isTrial) return store.atomically(work)
  let result: { value: T } | undefined
  try {
    store.atomically(() => {
      result = { value: work() }
      throw new Undo()
    })
  } catch (error) {
    if (!(error instanceof Undo)) throw error
  }
  if (!result) throw new Error('a trial without a result')
  return result.value
}

/** @throws NexusError `no-such-import` */
export function importOf(store: Store, number: number): ImportRow & { layout: Template } {
  const found = store.get<ImportRow>('SELECT * FROM imports WHERE number = ?', number)
  if (!found)
    throw refusal(
      'no-such-import',
      `there is no import ${number} in this ledger`,
      {
        number,
      },
      [{ name: 'showImports', value: true }],
    )
  return { ...found, layout: JSON.parse(found.template) as Template } // written by `importPeople`
}

export const paymentsOf = (store: Store, number: number): Payment[] =>
  store.all<Payment>('SELECT * FROM payments WHERE import = ? ORDER BY row', number)

const ROWS_AT_ONCE = 2_000

interface PaymentRange {
  from?: number
  to?: number
  columns?: string
}

/** Payments of an import, some at a time: there may be more than fit into memory. */
export function* eachPage(
  store: Store,
  number: number,
  { from = 0, to = Number.MAX_SAFE_INTEGER, columns = '*' }: PaymentRange = {},
): Generator<Payment[]> {
  for (let after = from - 1; ;) {
    const some = store.all<Payment>(
      `SELECT ${columns} FROM payments WHERE import = ? AND row > ? AND row <= ? ORDER BY row LIMIT ?`,
      ...[number, after, to, ROWS_AT_ONCE],
    )
    yield some
    if (some.length < ROWS_AT_ONCE) return
    after = some.at(-1)?.row ?? after
  }
}

/** Payments of an import one after the other. */
export function* eachPayment(store: Store, number: number, range?: PaymentRange): Generator<Payment> {
  for (const page of eachPage(store, number, range)) yield* page
}

type NamedAccount = Pick<Payment, 'name' | 'destination' | 'bank'>

export const keepName = (store: Store, { name, destination, bank }: NamedAccount, found: NameCheck): void => {
  store.run(
    `INSERT INTO name_checks VALUES (?, ?, ?, ?, ?)
     ON CONFLICT (name, destination, bank) DO UPDATE SET result = excluded.result, found = excluded.found`,
    ...[name, destination, bank].map(value => personal(store, value)),
    found.result,
    personal(store, found.name),
  )
}

/** The bank's answer about the name of each payment; undefined if it was not asked. */
export const namesOf = (store: Store, payments: readonly Payment[]): (NameCheck | undefined)[] =>
  payments.map(nameBook(store))

export const hasNameChecks = (store: Store): boolean =>
  store.get('SELECT result FROM name_checks LIMIT 1') !== undefined

export function nameBook(store: Store): (payment: NamedAccount) => NameCheck | undefined {
  const all = store.all<{ name: string; destination: string; bank: string; result: NameResult; found: string }>(
    'SELECT * FROM name_checks',
  )
  if (all.length === 0) return () => undefined
  const keyOf = ({ name, destination, bank }: NamedAccount) => JSON.stringify([name, destination, bank])
  const known = new Map(all.map(one => [keyOf(one), { result: one.result, name: one.found }]))
  return payment => known.get(keyOf(payment))
}

/** How many payments of an import are in each state: it may have more than fit into memory. */
export const countStates = (store: Store, number: number): Partial<Record<PaymentState, number>> =>
  Object.fromEntries(
    store
      .all<{ state: PaymentState; count: number }>(
        'SELECT state, count(*) AS count FROM payments WHERE import = ? GROUP BY state ORDER BY min(row)',
        number,
      )
      .map(({ state, count }) => [state, count]),
  )

export const totalOf = (payments: readonly { amount: string }[]): bigint =>
  payments.reduce((sum, { amount }) => sum + BigInt(amount), 0n)
