import { inputError, tryAgainError, verificationError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../formats/currency.ts'
import { addMonths, monthText, requireMonth, toDay, toMonth } from '../store/calendar.ts'
import { abs } from './amounts.ts'
import type { AccountsDeps } from './deps.ts'
import { lastClosedMonth } from './entries.ts'
import { bookMonths, findMonth } from './months.ts'
import { freezeMonth, sealMonth, verifyClosed } from './seal.ts'
import type { Sources } from './sources.ts'
import { type MonthSummary, summarise } from './summary.ts'
import { type ReadFailure, type StatementFile, updateAccounts } from './update.ts'

export interface CloseRequest {
  month: string
  by: string
  file?: StatementFile | undefined
  /** Closes although the statement or the chain was not read. */
  allowsUnknown?: boolean | undefined
  /** Runs in the transaction that closes each month. */
  onClosed?(month: string): void
}

export interface Obstacle {
  month: string
  kind: 'unexplained' | 'unread'
  problem: string
}

export interface CloseResult {
  /** By this call. */
  closed: string[]
  /** Why a month stays open, and with it the later ones. */
  obstacle: Obstacle | null
}

function findObstacle(
  store: Store,
  summary: MonthSummary,
  failures: readonly ReadFailure[],
  allowsUnknown = false,
): Omit<Obstacle, 'month'> | null {
  const { month, currency, differences, statement, tokens, business, journal } = summary
  const unread = (problem: string) => ({ kind: 'unread', problem }) as const
  const failure = (source: ReadFailure['source']) =>
    failures.find(one => one.month === month && one.source === source)?.problem
  const begun = store.get<{ month: string }>(
    'SELECT month FROM account_statements WHERE month <= ? AND record IS NULL',
    month,
  )
  if (begun) return unread(`reading the statement of ${monthText(begun.month)} was interrupted, so give it again`)
  const unexplained = differences.reduce(
    (sum, { status, amount }) => (status === 'unexplained' ? sum + abs(amount) : sum),
    0n,
  )
  if (unexplained > 0n) return { kind: 'unexplained', problem: `${moneyText(unexplained, currency)} are unexplained` }
  if (allowsUnknown) return null
  // Nobody has to upload a file for a month in which the book moved no money.
  const hasTransfers = journal.some(({ debit, credit }) => debit === 'clearing' || credit === 'clearing')
  if (!statement && (hasTransfers || failure('statement')))
    return unread(`its statement was not read: ${failure('statement') ?? 'the provider does not send it'}`)
  if (statement?.isProvisional)
    return unread("the provider's statement is not final until an hour after the month's end")
  if (!tokens) return unread(`the chain was not read: ${failure('chain')}`)
  return business.owedAmount === null ? unread('the bridge has not read each sold offer yet') : null
}

function requireWalletAgrees({ month, wallet, trialBalance }: MonthSummary): void {
  const posted = trialBalance.find(({ account }) => account === 'wallet')?.closingAmount ?? 0n
  if ((wallet.closingAmount ?? posted) === posted) return
  throw verificationError(
    'month-altered',
    `the wallet's account of ${monthText(month)} has entries that no statement gave. Tell your auditor, and compare the book with a backup`,
    { month },
  )
}

/** Changes with all that a month's summary depends on. */
const readVersion = (store: Store, month: string): string =>
  JSON.stringify([
    store.get('SELECT count(*) AS entries FROM account_entries WHERE month <= ?', month),
    store.get('SELECT count(*) AS notes, count(undoneBy) AS undone FROM account_notes'),
    store.all('SELECT digest FROM account_statements WHERE month <= ? AND record IS NOT NULL ORDER BY month', month),
  ])

/**
 * Closes the open months up to this one, in order, each whole or not at all. Safe to repeat, and to stop at any moment.
 * @throws NexusError `month-not-over`, `no-such-month`, `month-altered`, `bad-statement`, `accounts-busy` (retryable)
 */
export async function closeMonths(deps: AccountsDeps, sources: Sources, request: CloseRequest): Promise<CloseResult> {
  const { store, nowMs } = deps
  const last = requireMonth(request.month)
  const isClosed = (month: string) => month <= (lastClosedMonth(store) ?? '')
  if (!isClosed(last) && last >= toMonth(toDay(nowMs)))
    throw inputError(
      'month-not-over',
      `${monthText(last)} can be closed from ${addMonths(last, 1)}-01 00:00 UTC, and today is ${toDay(nowMs)}. Until then, preview it`,
      { month: last },
    )
  for (const { month, status } of bookMonths(store, nowMs))
    if (status === 'closed' && month <= last) await verifyClosed(deps, month)
  const failures = isClosed(last) && !request.file ? [] : await updateAccounts(deps, sources, last, request.file)
  const closed: string[] = []
  for (const { month } of bookMonths(store, nowMs)) {
    if (month > last || isClosed(month)) continue
    const version = readVersion(store, month)
    const summary = summarise(deps, month)
    const obstacle = findObstacle(store, summary, failures, request.allowsUnknown)
    if (obstacle) return { closed, obstacle: { ...obstacle, month } }
    const frozen = await freezeMonth(deps, summary, request.by)
    store.atomically(() => {
      if (readVersion(store, month) !== version)
        throw tryAgainError('accounts-busy', `${monthText(month)} changed while it was being closed: close it again`)
      requireWalletAgrees(summary)
      const isFirst = !isClosed(month)
      sealMonth(deps, frozen)
      if (!isFirst) return
      request.onClosed?.(month)
      closed.push(month)
    })
  }
  return { closed, obstacle: null }
}

/** A closed month as it was sealed, or an open one as far as it is posted. @throws NexusError `no-such-month`, `month-altered` */
export async function readMonth(deps: AccountsDeps, month: string): Promise<MonthSummary> {
  const { status } = findMonth(deps.store, deps.nowMs, month)
  return status === 'closed' ? (await verifyClosed(deps, month)).summary : summarise(deps, month)
}

export const obstacleText = ({ month, problem }: Obstacle): string => `${monthText(month)} stays open: ${problem}`
