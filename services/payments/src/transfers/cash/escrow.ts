/** What the office hands on so that an escrow can reimburse the provider. */

import { canonicalJson } from '@nexus/kit/canonical'
import { markedCsvLines } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { refusal } from '@nexus/kit/refusal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { voucherAccount } from '../../formats/cash/account.ts'
import { documentId } from '../../formats/cash/documents.ts'
import { personKey } from '../../formats/same-person.ts'
import { type Departure, findJournal } from '../../store/journal/journal.ts'
import { openDoubts, owedName } from '../../store/journal/payments.ts'
import { importOf, type Payment } from '../../store/ledger.ts'
import { requireNoMissingList } from './missing-lists.ts'
import { listPayments, requireLists } from './office.ts'
import { storedReports } from './reports.ts'
import { retryImports } from './retries.ts'

/** The table for `nexus fiat import`: each household with its voucher as the account. */
export const payeesTable = (store: Store, number: number): string =>
  markedCsvLines([
    ['id', 'account', 'amount', 'currency'],
    ...requireLists(store, number).flatMap(({ id, list }) =>
      listPayments(store, id).flatMap(({ person, amount, state }, index) =>
        state === 'refused'
          ? []
          : [
              [
                person,
                voucherAccount(id, list, index + 1),
                unscaleDecimal(BigInt(amount), list.decimals),
                list.currency,
              ],
            ],
      ),
    ),
  ])

/** The signed lists and reports, for the bridge and the payment committee. They name no payee, and have no unused code. */
export const proofFiles = (store: Store, number: number): { name: string; text: string }[] =>
  requireLists(store, number)
    .flatMap(({ id, list }) => [list, ...storedReports(store, id)])
    .map(document => ({
      name: `${'log' in document ? 'report' : 'list'}-${documentId(document).slice(0, 16)}.json`,
      text: canonicalJson(document),
    }))

/**
 * INV-CASH-6: leaves the households that are still owed to `nexus fiat`. This ledger never retries them afterwards. Safe to repeat.
 * @returns the accounts of their vouchers
 */
export function leaveUnpaidToEscrow(store: Store, number: number): string[] {
  return store.atomically(() => {
    requireNoMissingList(store)
    const standing = store.all<Pick<Payment, 'person'>>(
      "SELECT person FROM payments JOIN imports ON number = import WHERE purpose = ? AND state <> 'refused'",
      importOf(store, number).purpose,
    )
    const served = new Set(standing.map(({ person }) => personKey(person)))
    const accounts: string[] = []
    const journal = findJournal(store)
    journal?.catchUp()
    const name = owedName(importOf(store, number).purpose)
    const departures: Departure[] = []
    for (const { id, list } of requireLists(store, number))
      for (const [index, payment] of listPayments(store, id).entries()) {
        if (served.has(personKey(payment.person))) continue
        const departure = { id: payment.id, owed: name(payment.person), attempt: `escrow ${payment.id}` }
        if (journal && !journal.adopt(departure) && openDoubts(store, journal, departure).length > 0)
          throw refusal(
            'behind-journal',
            `another copy of this ledger may have paid the household of row ${payment.row} in another way. If it is sent again, it is held, and two people record it as paid or unpaid`,
            {},
            [{ name: 'retry', value: true }],
          )
        departures.push(departure)
        store.run('INSERT OR IGNORE INTO cash_left_to_escrow (payment) VALUES (?)', payment.id)
        accounts.push(voucherAccount(id, list, index + 1))
      }
    journal?.append(departures)
    return accounts
  })
}

/** Names the retried vouchers that `accounts` leaves out. A restored ledger may have left them to the escrow before. */
export function retriedWarnings(store: Store, number: number, accounts: readonly string[]): string[] {
  const left = new Set(accounts)
  return requireLists(store, number).flatMap(({ id, list }) => {
    const retries = retryImports(store, id)
    const serials = listPayments(store, id).flatMap((payment, index) =>
      retries.has(payment.id) && !left.has(voucherAccount(id, list, index + 1)) ? [index + 1] : [],
    )
    if (serials.length === 0) return []
    return `Left out, because this ledger retried them: ${list.cell}, voucher ${serials.join(', ')}. If an earlier file names them, they may be paid twice: compare with the table of \`nexus fiat show\``
  })
}
