/** A general ledger takes the month's totals, as from any subledger. An auditor follows them in the list of entries. */
import { csvLines, csvText, spreadsheetLines } from '@nexus/kit/csv'
import type { Store } from '@nexus/runtime/database/sqlite'
import { lastDay } from '../../store/calendar.ts'
import { decimalWriter } from '../amounts.ts'
import { ACCOUNTS, type Account, accountName, ENTRY_KINDS } from '../chart.ts'
import { monthEntries, type Total } from '../entries.ts'
import { receiptMasker } from '../privacy.ts'
import type { MonthSummary } from '../summary.ts'

/** Accounting programs take no negative debit. */
const positive = <T extends Total>(one: T): T =>
  one.amount < 0n ? { ...one, debit: one.credit, credit: one.debit, amount: -one.amount } : one

const listJournal = ({ journal, month }: MonthSummary) =>
  Object.entries(ENTRY_KINDS)
    .flatMap(([kind, title]) =>
      journal.filter(total => total.kind === kind).map(total => ({ ...positive(total), title })),
    )
    .map(({ title, ...total }, n) => ({
      ...total,
      id: `NX${month.replace('-', '')}-${n + 1}`,
      description: total.party ? `${title}: ${total.party}` : title,
    }))

/** The columns of QuickBooks Online's import of journal entries. A month's last day cannot be misread as a month. */
export function journalCsv(summary: MonthSummary): string {
  const decimal = decimalWriter(summary.currency)
  const [year, month, day] = lastDay(summary.month).split('-')
  const date = `${month}/${day}/${year}`
  return csvLines([
    ['JournalNo', 'JournalDate', 'AccountName', 'Debits', 'Credits', 'Description', 'Currency'],
    ...listJournal(summary).flatMap(({ id, debit, credit, amount, description }) => [
      [id, date, accountName(debit), decimal(amount), '', description, summary.currency],
      [id, date, accountName(credit), '', decimal(amount), description, summary.currency],
    ]),
  ])
}

/** The journal format of hledger and Ledger. */
export function journalText(summary: MonthSummary): string {
  const decimal = decimalWriter(summary.currency)
  const line = (account: Account, amount: bigint) =>
    `    ${ACCOUNTS[account].join(':').padEnd(36)}  ${decimal(amount).padStart(16)} ${summary.currency}\n`
  return listJournal(summary)
    .map(
      ({ id, debit, credit, amount, description }) =>
        `${lastDay(summary.month)} (${id}) ${description.replace(/[\s\p{Cc};|]+/gu, ' ')}\n${line(debit, amount)}${line(credit, -amount)}\n`,
    )
    .join('')
}

export async function* entriesCsv(store: Store, { month, currency }: MonthSummary): AsyncGenerator<string> {
  const decimal = decimalWriter(currency)
  yield csvText([
    [
      'Entry',
      'Date',
      'Kind',
      'Debit',
      'Credit',
      `Amount (${currency})`,
      'Policy number',
      'Cooperative',
      'Item',
      'Reference',
    ],
  ])
  const mask = receiptMasker(store)
  for await (const entries of monthEntries(store, month))
    yield spreadsheetLines(
      entries
        .map(positive)
        .map(one => [
          `${one.number}`,
          one.day,
          one.kind,
          accountName(one.debit),
          accountName(one.credit),
          decimal(one.amount),
          one.policy,
          one.party,
          one.item || one.subject,
          mask(one.policy, one.reference),
        ]),
    )
}
