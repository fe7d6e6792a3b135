import { refusal } from '@nexus/kit/refusal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../formats/currency.ts'
import { plainText } from '../formats/same-person.ts'
import { WITHOUT_PERSON } from '../payouts/record.ts'
import { personal } from '../store/encryption/personal.ts'
import { contradictionsIn } from '../store/heard.ts'
import { ledgerTables } from '../store/ledger-tables.ts'
import { balances } from '../store/owed/balances.ts'
import { countRest, findParts } from '../store/owed/parts.ts'
import { VOUCHER_SUFFIX } from '../store/tables/cash.ts'
import { IS_TRANSFERRED } from '../store/transfers.ts'
import { TEXT_SUFFIX } from './paid-texts.ts'

export interface Erased {
  purpose: string
  payments: number
  /** Payments without a result, for which all of the payout stays. */
  open: number
  /** What is still owed, for which it stays too. */
  owed?: string
}

/**
 * Erases payouts whose last import is older than `before`: names, numbers, amounts and answers. A payout goes as a whole, or people who got their money
 * could be paid again, and stays while the result of a payment is unknown. People with an account on chain stay: see `findExpired`.
 * @param keepsOwed also keeps payouts that still owe money
 */
export function eraseBefore(store: Store, before: string, at: string, keepsOwed = false): Erased[] {
  const old = store.all<{ purpose: string }>(
    'SELECT purpose FROM imports WHERE erasedAt IS NULL GROUP BY purpose HAVING max(importedAt) < ? ORDER BY min(number)',
    before,
  )
  store.run('DELETE FROM desk_lists WHERE changedAt < ?', before) // also uploads that nobody submitted
  store.run('DELETE FROM row_changes WHERE changedAt < ?', before)
  if (!keepsOwed) store.run('DELETE FROM held_rows WHERE purpose NOT IN (SELECT purpose FROM imports)')
  const unclear = contradictionsIn(store)
  const completed = [...findParts(store).values()].filter(
    part => part.state === 'unknown' && countRest(part, ['paid']) <= 0n,
  )
  return old.map(({ purpose }) => {
    const count = (where: string, ...values: string[]) =>
      store.get<{ count: number }>(`SELECT count(*) AS count FROM ${PAYMENTS} ${where}`, purpose, ...values)?.count ?? 0
    const open = unclear.reduce(
      (sum, id) => sum + count(`AND id = ? AND state NOT IN ${OPEN}`, id),
      count(`AND state IN ${OPEN}`) - completed.filter(({ id }) => count('AND id = ?', id) > 0).length,
    )
    if (open > 0) return { purpose, payments: 0, open }
    const owing =
      keepsOwed && count("AND state <> 'imported'") > 0 ? balances(store, purpose).filter(one => one.open > 0n) : []
    if (owing.length > 0)
      return { purpose, payments: 0, open, owed: owing.map(one => moneyText(one.open, one.currency)).join(' and ') }
    const payments = count('')
    erasePayout(store, purpose)
    store.run('UPDATE imports SET erasedAt = ? WHERE purpose = ?', at, purpose)
    return { purpose, payments, open }
  })
}

const PAYMENTS = 'payments JOIN imports ON number = import WHERE purpose = ?'
const OPEN = "('approved', 'sent', 'unknown')"

/** The bridge and the accounts go on reading these of its payments. */
const ACCOUNTED = ['payments', 'payment_answers', 'payment_fees', 'payout_batches']

/** Deletes a payout's rows in every table but `imports`. What the book's bridge paid only loses its people. */
function erasePayout(store: Store, purpose: string): void {
  const isAccounted = store.get(`SELECT id FROM ${PAYMENTS} AND ${IS_TRANSFERRED} LIMIT 1`, purpose) !== undefined
  const kept = ['imports', ...(isAccounted ? ACCOUNTED : [])]
  const tables = (by: string) => ledgerTables().filter(({ name, owner }) => owner === by && !kept.includes(name))
  if (isAccounted) store.run(`UPDATE payments SET ${WITHOUT_PERSON} WHERE id IN (SELECT id FROM ${PAYMENTS})`, purpose)
  for (const suffix of [TEXT_SUFFIX, VOUCHER_SUFFIX])
    store.run(`DELETE FROM sms WHERE id IN (SELECT id || '${suffix}' FROM ${PAYMENTS})`, purpose)
  for (const { name } of tables('payment'))
    store.run(`DELETE FROM ${name} WHERE payment IN (SELECT id FROM ${PAYMENTS})`, purpose)
  for (const { name } of tables('import'))
    store.run(`DELETE FROM ${name} WHERE import IN (SELECT number FROM imports WHERE purpose = ?)`, purpose)
  for (const { name } of tables('purpose'))
    for (const spelled of store.all<{ purpose: string }>(`SELECT DISTINCT purpose FROM ${name}`))
      if (plainText(spelled.purpose) === plainText(purpose))
        store.run(`DELETE FROM ${name} WHERE purpose = ?`, spelled.purpose)
  eraseNameChecks(store)
}

/** Deletes the answers about names that no payment has: all, or those of one account. */
export function eraseNameChecks(store: Store, destination?: string): void {
  const unused = `DELETE FROM name_checks WHERE NOT EXISTS
    (SELECT 1 FROM payments WHERE payments.destination = name_checks.destination AND payments.name = name_checks.name)`
  if (destination === undefined) store.run(unused)
  else store.run(`${unused} AND destination = ?`, personal(store, destination))
}

/** Nobody knows any more who was paid. @throws NexusError `erased` */
export function requireNotErased(store: Store, purpose: string): void {
  const found = store.get<{ erasedAt: string }>(
    'SELECT erasedAt FROM imports WHERE purpose = ? AND erasedAt IS NOT NULL',
    purpose,
  )
  if (!found) return
  throw refusal(
    'erased',
    `the payments of "${purpose}" were erased on ${found.erasedAt.slice(0, 10)}, or closed then for a lost key, so nobody knows who was paid`,
    { purpose },
    [{ name: 'purpose', value: null, when: 'this is a new payout' }],
  )
}
