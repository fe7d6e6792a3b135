/** A restored ledger lacks the lists that were issued since its backup. Any of them may have paid a household that looks unpaid. */
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { shortId } from '../../formats/cash/codes.ts'
import type { CashList, Report } from '../../formats/cash/documents.ts'

const MAX_PER_PHONE = 32

/** Remembers the list of a report if this ledger lacks it, and knows the phone. */
export function noteMissingList(store: Store, { list, key, log }: Report): void {
  if (store.get('SELECT 1 FROM cash_lists WHERE id = ?', list)) return
  if (!store.get('SELECT 1 FROM cash_cells WHERE phone = ?', key)) return
  // An erased payout lacks its lists too.
  const last = log.at(-1)
  if (last && store.get('SELECT 1 FROM imports WHERE erasedAt > ?', new Date(last.at).toISOString())) return
  if (store.all('SELECT 1 FROM cash_missing_lists WHERE phone = ?', key).length >= MAX_PER_PHONE) return
  store.run('INSERT OR IGNORE INTO cash_missing_lists (list, phone) VALUES (?, ?)', list, key)
}

/** @throws NexusError `missing-list` */
export function requireNoMissingList(store: Store): void {
  const missing = store.get<{ list: string; name: string }>(
    `SELECT list, name FROM cash_missing_lists JOIN cash_cells ON cash_cells.phone = cash_missing_lists.phone
     WHERE closedAt IS NULL ORDER BY list`,
  )
  if (!missing) return
  throw inputError(
    'missing-list',
    `${missing.name} reported list ${shortId(missing.list)}, which this ledger lacks, so these households may be paid already. Issue that list again as before the restore, or close the cell: see docs/how-to/cash.md`,
  )
}

/**
 * A list cannot change, so one that is repeated with other options would shut out the phone's reports permanently.
 * @throws NexusError `missing-list`
 */
export function requireMissingListFirst(store: Store, id: string, { cell, phone }: CashList): void {
  const missing = store
    .all<{ list: string }>('SELECT list FROM cash_missing_lists WHERE phone = ? ORDER BY list', phone)
    .map(({ list }) => list)
  if (missing.length === 0 || missing.includes(id)) return
  throw inputError(
    'missing-list',
    `${cell} reported list ${missing.map(shortId).join(' and ')}, which this ledger lacks, but this would be list ${shortId(id)}. Read a report of each list on the phone, and issue those first with their original options, or close the cell: see docs/how-to/cash.md`,
  )
}

/** Whether an import pays anybody in place of a voucher. */
export const retriesVouchers = (store: Store, number: number): boolean =>
  store.get('SELECT 1 FROM cash_vouchers JOIN payments ON replaces = payment WHERE import = ? LIMIT 1', number) !==
  undefined

/** Forgets the missing lists that the ledger has again. @returns whether there was one */
export function clearReissuedLists(store: Store): boolean {
  const reissued = 'FROM cash_missing_lists WHERE list IN (SELECT id FROM cash_lists)'
  const found = store.get(`SELECT 1 ${reissued}`)
  store.run(`DELETE ${reissued}`)
  return found !== undefined
}
