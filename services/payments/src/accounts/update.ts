import { inputError, NexusError } from '@nexus/kit/errors'
import { adoptSales } from '../policies/adopt.ts'
import { addMonths, monthEndMs, monthStartMs, monthText } from '../store/calendar.ts'
import type { StatementQuery } from '../transfers/connections/statement.ts'
import { toJson } from './amounts.ts'
import type { AccountsDeps } from './deps.ts'
import { bookMonths, findMonth } from './months.ts'
import { postClaims } from './post-claims.ts'
import { postLists, postOrders } from './post-payouts.ts'
import { postSales } from './post-sales.ts'
import { listStatements, listWalletTransfers, postStatement } from './post-statement.ts'
import type { Sources } from './sources.ts'

export interface StatementFile {
  name: string
  bytes: Uint8Array
  by: string
}

export interface ReadFailure {
  month: string
  source: 'statement' | 'chain'
  problem: string
}

const queryOf = ({ store, vault, currency }: AccountsDeps, month: string): StatementQuery => ({
  currency,
  fromMs: monthStartMs(month),
  toMs: monthEndMs(month),
  transfers: listWalletTransfers(store, vault),
})

async function takeFile(
  deps: AccountsDeps,
  sources: Sources,
  month: string,
  { name, bytes, by }: StatementFile,
): Promise<void> {
  const statement = sources.readStatement(bytes, queryOf(deps, month))
  if (!statement)
    throw inputError('bad-statement', "Nexus cannot read this provider's statements: see docs/how-to/adding.md")
  const { movements, unread } = statement
  if (movements.length + unread.length === 0)
    throw inputError('bad-statement', `${name} has no row of ${monthText(month)}: export that month, with days in UTC`)
  await postStatement(deps, month, statement, `${name}, given by ${by}`)
}

/**
 * Posts all facts of the book, and reads the provider and the chain for the open months up to this one. The next month's statement shows
 * what was only in transit. Safe to repeat, and to stop at any moment.
 * @param file this month's statement, in place of asking the provider
 * @returns what could not be read. An earlier reading then stays
 * @throws NexusError `no-such-month`, `bad-statement`; Refusal of the file
 */
export async function updateAccounts(
  deps: AccountsDeps,
  sources: Sources,
  last: string,
  file?: StatementFile,
): Promise<ReadFailure[]> {
  const { store, vault, nowMs } = deps
  adoptSales(store, vault)
  await postSales(deps)
  await postOrders(deps)
  await postClaims(deps)
  findMonth(store, nowMs, last)
  if (file) await takeFile(deps, sources, last, file)
  const failures: ReadFailure[] = []
  const months = bookMonths(store, nowMs).filter(({ month }) => month <= addMonths(last, 1))
  const statements = listStatements(store)
  for (const { month, status } of months) {
    const isWanted = status !== 'closed' && month <= last
    const attempt = (source: ReadFailure['source'], read: () => Promise<void>) =>
      read().catch(error => {
        if (!(error instanceof NexusError)) throw error
        if (isWanted) failures.push({ month, source, problem: error.message })
      })
    const isFinal = status === 'closed' && statements.get(month)?.isProvisional === false
    if (!isFinal && !(file && month === last))
      await attempt('statement', async () => {
        const statement = await sources.fetchStatement(queryOf(deps, month))
        if (statement) await postStatement(deps, month, statement, 'the provider')
      })
    if (isWanted)
      await attempt('chain', async () => {
        const record = toJson({ ...(await sources.readTokens(monthEndMs(month))), readMs: nowMs })
        store.run(
          'INSERT INTO account_tokens (month, record) VALUES (?, ?) ON CONFLICT (month) DO UPDATE SET record = excluded.record',
          month,
          record,
        )
      })
  }
  await postLists(deps, sources.connection, months[0]?.month ?? last)
  store.run(
    'INSERT INTO account_updates (id, atMs) VALUES (1, ?) ON CONFLICT (id) DO UPDATE SET atMs = excluded.atMs',
    nowMs,
  )
  return failures
}

export const failureText = ({ month, source, problem }: ReadFailure): string =>
  `The ${source} was not read for ${monthText(month)}: ${problem}`
