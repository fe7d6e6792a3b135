/** The provider's side. Only its statements post to the wallet's account. */
import { createHash } from 'node:crypto'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readLinks } from '../people/other-books/links.ts'
import { openOtherBooks } from '../people/other-books/open.ts'
import { addMonths, monthEndMs, monthText, toDay } from '../store/calendar.ts'
import { keepFee } from '../store/fees.ts'
import type { Movement, Statement, Transfer } from '../transfers/connections/statement.ts'
import { figureWriter, fromJson, toJson } from './amounts.ts'
import type { AccountsDeps } from './deps.ts'
import { type Fact, type Posting, post } from './entries.ts'
import { inSlices } from './paging.ts'

export interface StatementRecord {
  /** Such as "the provider", or a file and who gave it. */
  source: string
  readMs: number
  /** The provider may still add rows. */
  isProvisional: boolean
  rows: number
  openingAmount: bigint | null
  changeAmount: bigint
  /** The book of an earlier generation accounts for the balance, and for all that belongs to no book. */
  hasEarlierBook?: true
}

/** All that a statement can name. */
export function* listTransfers(store: Store): Generator<Transfer> {
  type Row = { id: string; failedRefunds: number; boughtMs: number | null }
  for (const { id, failedRefunds, boughtMs } of store.all<Row>(
    "SELECT id, failedRefunds, boughtMs FROM sales WHERE payer = ''",
  )) {
    yield { kind: 'deposit', id }
    for (let attempt = 0; boughtMs === null && attempt <= failedRefunds; attempt++)
      yield { kind: 'refund', id, attempt }
  }
  const payouts = store.all<{ id: string }>(
    `SELECT payment_id AS id FROM fiat_orders UNION SELECT id FROM payments WHERE part IS NOT NULL
     UNION SELECT substr(subject, 6) FROM account_entries WHERE subject > 'list ' AND subject < 'list!'`,
  )
  for (const { id } of payouts) yield { kind: 'payout', id }
}

/** After an upgrade, several books use one wallet. */
export function* listWalletTransfers(store: Store, vault: AccountsDeps['vault']): Generator<Transfer> {
  yield* listTransfers(store)
  for (const other of openOtherBooks(vault)) yield* [...listTransfers(other.store)]
}

/** Each movement is one book's: a transfer that of the book that made it, and any other that of the oldest. */
function divideWallet({ store, vault }: AccountsDeps, month: string) {
  const links = readLinks(vault)
  // A retired book is no longer linked, and keeps the months that it has shared.
  const hasEarlierBook =
    links.some(({ isEarlier }) => isEarlier) || listStatements(store).get(month)?.hasEarlierBook === true
  const ids = hasEarlierBook || links.length > 0 ? new Set(listTransfers(store).map(({ id }) => id)) : undefined
  const isOwn = ({ transfer }: Movement) => (transfer ? (ids?.has(transfer.id) ?? true) : !hasEarlierBook)
  return { hasEarlierBook, isOwn }
}

const sharedPosting = ({ atMs, amount, fee, providerId, receipt }: Movement): Posting => ({
  day: toDay(atMs),
  reference: providerId || receipt,
  kind: 'shared',
  debit: 'wallet',
  credit: 'shared',
  amount: amount - fee,
})

/** By month, oldest first. A statement without rows has no balance of its own, and takes that of the month before. */
export function listStatements(store: Store): Map<string, StatementRecord> {
  const statements = new Map<string, StatementRecord>()
  const sql = 'SELECT month, record FROM account_statements WHERE record IS NOT NULL ORDER BY month'
  for (const { month, record } of store.all<{ month: string; record: string }>(sql)) {
    const statement = fromJson<StatementRecord>(record)
    if (statement.rows === 0) statement.openingAmount ??= closingAmount(statements.get(addMonths(month, -1)))
    statements.set(month, statement)
  }
  return statements
}

export const closingAmount = (statement: StatementRecord | undefined): bigint | null =>
  statement && statement.openingAmount !== null ? statement.openingAmount + statement.changeAmount : null

/** What belongs to no transfer of ours stays in clearing, until an officer says what it is. @param strays their kinds, by the provider's ID */
function movementPostings(
  { key, atMs, kind, amount, fee, transfer, providerId, receipt }: Movement,
  strays: ReadonlyMap<string, string>,
): Posting[] {
  const row = { day: toDay(atMs), reference: providerId || receipt }
  const cleared = { ...row, kind: 'statement', debit: 'wallet', credit: 'clearing' } as const
  if (kind === 'fee' && !transfer) return [{ ...cleared, amount: amount - fee, item: `stray-fee ${providerId || key}` }]
  const charged: Posting = { ...row, kind: 'fee', debit: 'fees', credit: 'wallet', amount: fee }
  if (transfer) return [{ ...cleared, amount, item: `${transfer.kind} ${transfer.id}` }, charged]
  if (kind === 'top-up' || kind === 'withdrawal')
    return [{ ...row, kind, debit: 'wallet', credit: 'bank', amount }, charged]
  const original = kind === 'reversal' ? strays.get(providerId) : undefined
  return [{ ...cleared, amount, item: `stray-${original ?? kind} ${providerId || key}` }, charged]
}

/** The first balance opens the wallet's account. A later one that does not follow from the statements before it is a difference. */
function postBalances(store: Store): void {
  let [balance, isOpened] = [0n, false]
  for (const [month, { openingAmount, changeAmount, hasEarlierBook }] of listStatements(store)) {
    const jump = { day: `${month}-01`, debit: 'wallet', amount: (openingAmount ?? balance) - balance } as const
    const posting: Posting = isOpened
      ? { ...jump, kind: 'statement', credit: 'clearing', item: `balance ${month}` }
      : { ...jump, kind: 'opening', credit: 'opening' }
    const shared: Posting = { ...jump, kind: isOpened ? 'shared' : 'opening', credit: 'shared' }
    post(store, [[`balance ${month}`, [hasEarlierBook ? shared : posting]]])
    balance += jump.amount + changeAmount
    isOpened ||= openingAmount !== null
  }
}

/** For the donor's report. */
async function keepPayoutFees({ store, currency }: AccountsDeps, movements: readonly Movement[]): Promise<void> {
  const fees = new Map<string, bigint>()
  for (const { transfer, fee } of movements)
    if (transfer?.kind === 'payout') fees.set(transfer.id, fee + (fees.get(transfer.id) ?? 0n))
  for await (const some of inSlices([...fees]))
    store.atomically(() => {
      for (const [payment, fee] of some) if (fee >= 0n) keepFee(store, payment, fee, currency)
    })
}

function findProblem(statement: Statement, currency: string, changeAmount: bigint): string | null {
  const { openingBalance, closingBalance, movements, unread } = statement
  if (statement.currency !== currency) return `it is in ${statement.currency}, and the wallet in ${currency}`
  if (unread.length > 0)
    return unread
      .slice(0, 3)
      .map(({ row, problem }) => `row ${row}: ${problem}`)
      .join('; ')
  if (new Set(movements.map(({ key }) => key)).size < movements.length) return 'it has a row twice'
  if (openingBalance === null || closingBalance === null || openingBalance + changeAmount === closingBalance)
    return null
  const figure = figureWriter(currency)
  return `its rows lead to ${figure(openingBalance + changeAmount)}, and it closes with ${figure(closingBalance)}`
}

/**
 * Takes a month's statement in place of any earlier one. It counts as read only once all its rows are posted.
 * @throws NexusError `bad-statement`, `accounts-busy` (retryable)
 */
export async function postStatement(
  deps: AccountsDeps,
  month: string,
  statement: Statement,
  source: string,
): Promise<void> {
  const { store, currency, nowMs } = deps
  const { movements, openingBalance, closingBalance } = statement
  const changeAmount = movements.reduce((sum, { amount, fee }) => sum + amount - fee, 0n)
  const problem = findProblem(statement, currency, changeAmount)
  if (problem)
    throw inputError(
      'bad-statement',
      `the statement of ${monthText(month)} cannot be used: ${problem}. Export the whole month again, without a filter`,
    )
  const { hasEarlierBook, isOwn } = divideWallet(deps, month)
  const digest = movements
    .reduce((hash, { key, amount, fee }) => hash.update(`${key} ${amount} ${fee}\n`), createHash('sha256'))
    .digest('hex')
  store.run(
    `INSERT INTO account_statements (month, digest) VALUES (?, ?) ON CONFLICT (month)
     DO UPDATE SET digest = excluded.digest, record = NULL WHERE account_statements.digest <> excluded.digest`,
    month,
    digest,
  )
  const write = (work: () => void) =>
    store.atomically(() => {
      if (!store.get('SELECT month FROM account_statements WHERE month = ? AND digest = ?', month, digest))
        throw tryAgainError('accounts-busy', `somebody else is reading a statement of ${monthText(month)}: try again`)
      work()
    })
  const prefix = `statement ${month}`
  const sql = 'SELECT DISTINCT subject FROM account_entries WHERE subject > ? AND subject < ?'
  const gone = new Set(store.all<{ subject: string }>(sql, prefix, `${prefix}!`).map(({ subject }) => subject))
  const strays = new Map(
    movements
      .filter(one => !one.transfer && one.providerId && one.kind !== 'fee' && one.kind !== 'reversal')
      .map(one => [one.providerId, one.kind]),
  )
  // In the order of the index, a transaction changes few of its pages.
  for await (const some of inSlices(movements.toSorted((a, b) => (a.key < b.key ? -1 : 1)))) {
    const facts = some.map(
      (movement): Fact => [
        `${prefix} ${movement.key}`,
        isOwn(movement) ? movementPostings(movement, strays) : [sharedPosting(movement)],
      ],
    )
    for (const [subject] of facts) gone.delete(subject)
    write(() => post(store, facts))
  }
  for await (const subjects of inSlices([...gone]))
    write(() =>
      post(
        store,
        subjects.map(subject => [subject, []]),
      ),
    )
  await keepPayoutFees(deps, movements.filter(isOwn))
  const openingAmount = openingBalance ?? (closingBalance === null ? null : closingBalance - changeAmount)
  const record: StatementRecord = {
    source,
    readMs: nowMs,
    isProvisional: statement.isProvisional === true || nowMs < monthEndMs(month),
    rows: movements.length,
    openingAmount,
    changeAmount,
    ...(hasEarlierBook && { hasEarlierBook }),
  }
  write(() => {
    store.run('UPDATE account_statements SET record = ? WHERE month = ?', toJson(record), month)
    postBalances(store)
  })
}
