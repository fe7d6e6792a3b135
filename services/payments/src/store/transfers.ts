/**
 * On the book, a payout is one row of `payments`, in its batch. That row is in no list's file, so no command or desk can send it. Its place in the
 * bridge's files is in `transfers`. From the handover on, it has the ID that the provider knows, and the state that the provider says.
 */
import type { Store, Value } from '@nexus/runtime/database/sqlite'

const VIEWS: Record<string, string> = {
  payments: `SELECT transfers.id, layout AS import, transfers.row, transfers.part, transfers.destination, amount, state, reason, answer,
    '' AS person, '' AS name, '' AS bank, '' AS town, '' AS country, CAST(NULL AS VARCHAR) AS replaces, CAST(NULL AS VARCHAR) AS completes
    FROM transfers JOIN payments ON payments.id = transfers.id`,
  imports:
    "SELECT number, wording AS purpose, template, currency, '' AS importedAt, '' AS sentAt FROM transfer_layouts",
}

/**
 * The book as a provider's own database would look: queries see only the bridge's payments, in its files, without people. So one rail serves both,
 * and can neither send nor answer a list's payment. Updates by ID reach the payout's row.
 */
export function railView(book: Store): Store {
  const narrowed = new Map<string, string>()
  function narrow(sql: string): string {
    const text =
      narrowed.get(sql) ??
      sql.replace(/\b(FROM|JOIN) (payments|imports)\b/g, (_, word, table) => `${word} (${VIEWS[table]}) AS ${table}`)
    narrowed.set(sql, text)
    return text
  }
  return {
    ...book,
    all: <T>(sql: string, ...values: Value[]) => book.all<T>(narrow(sql), ...values),
    get: <T>(sql: string, ...values: Value[]) => book.get<T>(narrow(sql), ...values),
  }
}

/** SQL about a row of `payments`: the book's bridge has handed it over. */
export const IS_TRANSFERRED = 'EXISTS (SELECT 1 FROM transfers WHERE transfers.id = payments.id)'
