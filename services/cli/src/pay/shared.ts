import { userInfo } from 'node:os'
import path from 'node:path'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { notWritten, writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import type { NameCounts } from '@nexus/payments/formats/name-check'
import { hasLedger, openLedger, type Payment } from '@nexus/payments/store/ledger'
import { findLinkedBook, usualVault } from '@nexus/payments/store/place'
import { failureCodeIn } from '@nexus/payments/transfers/connections/failure-code'
import type { Reason } from '@nexus/payments/transfers/replies/reasons'
import { isPostgresUrl } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import { nexusHome } from '@nexus/runtime/files/home'
import type { Input } from '../shared/fields.ts'
import type { ledgerOptions, trialOptions } from './fields.ts'

export const MAX_BYTES = 128 * 1024 * 1024

/** Only the owner can read the file: it has names and numbers of people. */
export const writePrivate = (
  file: string,
  text: string | Uint8Array | Iterable<string> | AsyncIterable<string>,
): Promise<void> =>
  writeFileDurably(file, typeof text === 'string' ? new TextEncoder().encode(text) : text, 0o600).catch(cause => {
    throw notWritten(file, cause, 'Repeat the command with another --out')
  })

export type LedgerOptions = Input<typeof ledgerOptions>
export type TrialOptions = Input<typeof trialOptions>

/** Where the ledger is: a folder, or the URL of a PostgreSQL database. @throws NexusError `which-ledger` */
export function folderOf({ ledger }: LedgerOptions): string {
  if (ledger !== undefined) return isPostgresUrl(ledger) ? ledger : path.resolve(ledger)
  const folder = path.resolve(nexusHome(), 'payments')
  const book = findLinkedBook(usualVault())
  // A ledger of lists from before a book in another place stays in use: it knows who was paid.
  if (book !== undefined && (book === folder || !(hasLedger(folder) || process.env['DATABASE_URL']))) return book
  const url = process.env['DATABASE_URL']
  if (url === undefined || !isPostgresUrl(url)) return folder
  // An empty ledger would pay everybody again whom the other one knows.
  if (hasLedger(folder))
    throw inputError(
      'which-ledger',
      `there is a ledger in ${folder}, and another in DATABASE_URL: say which with --ledger`,
      {
        folder,
      },
    )
  return url
}
export const now = (): string => new Date().toISOString()
export const count = (n: number, one: string, many = `${one}s`): string =>
  `${n.toLocaleString('en')} ${n === 1 ? one : many}`
export const people = (n: number): string => count(n, 'person', 'people')

export function nameOf(by: string | undefined): string {
  let name = by
  try {
    name ??= userInfo().username
  } catch {} // the user has no name, as in some containers
  if (!name?.trim()) throw inputError('who', 'say who you are: add --by NAME')
  return name.trim()
}

export function numberOf(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text))
    throw inputError('bad-number', `"${text}" is no number of an import: see \`nexus pay show\``, { number: text })
  return Number(text)
}

export const withLedgerOf = <T>(options: LedgerOptions, work: (store: Store) => T): T =>
  using(openLedgerOf(options), work)

/** Opens a ledger that exists: in an empty one, nobody would be paid yet. */
export const openLedgerOf = (options: LedgerOptions): Store => openLedger(existingLedger(options))

/** @throws NexusError `no-ledger` */
export function existingLedger(options: LedgerOptions): string {
  const folder = folderOf(options)
  if (!hasLedger(folder))
    throw inputError('no-ledger', `there is no ledger in ${folder}: name its folder with --ledger, or import first`, {
      folder,
    })
  return folder
}

export function using<T>(store: Store, work: (store: Store) => T): T {
  try {
    return work(store)
  } finally {
    store.close()
  }
}

/** Refusals of a file get its name. */
export function withFileErrors<T>(file: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw refusalAsInputError(error, { file })
  }
}

export const lines = (...all: (string | false)[]): string =>
  all
    .filter(line => line !== false)
    .map(printable)
    .join('\n')

const NAME_WORDS = {
  match: 'match',
  close: 'nearly match',
  none: 'do not match',
  unknown: 'unknown',
  unchecked: 'not checked',
}
/** The bank's answers about names, such as `3 match, 1 nearly match`. */
export const namesText = (counts: NameCounts): string =>
  (['match', 'close', 'none', 'unknown', 'unchecked'] as const)
    .filter(result => counts[result] > 0)
    .map(result => `${counts[result].toLocaleString('en')} ${NAME_WORDS[result]}`)
    .join(', ')

export type States = Partial<Record<Payment['state'], number>>
export const statesOf = (payments: readonly Payment[]): States =>
  Object.fromEntries([...Map.groupBy(payments, ({ state }) => state)].map(([state, { length }]) => [state, length]))
export const statesText = (states: States): string =>
  Object.entries(states)
    .map(([state, n]) => `${n.toLocaleString('en')} ${state}`)
    .join(', ')

export const reasonLines = (reasons: readonly Reason[]): string[] => [
  ...reasons.map(({ state, reason, count }) => `${count.toLocaleString('en')} ${state}: ${reason}`),
  ...(reasons.some(({ state, reason }) => state === 'refused' && failureCodeIn(reason))
    ? ['To try a refused payment again at the same number, import the list again with --retry']
    : []),
]
