import { csvText } from '@nexus/kit/csv'
import { decimalWriter } from '../amounts.ts'
import { draftRows, type RowsPage } from '../bordereaux.ts'
import type { AccountsDeps } from '../deps.ts'
import { receiptMasker } from '../privacy.ts'
import { type ClosedMonth, closedRows, readClosed } from '../seal.ts'
import type { MonthSummary } from '../summary.ts'
import { entriesCsv, journalCsv, journalText } from './journal.ts'
import { statementPage } from './print.ts'
import { type Insurer, schedulesPage } from './schedule.ts'
import { reconciliationSection } from './sections.ts'
import { bordereauCsv, bordereauxWorkbook, CLAIMS, PREMIUMS } from './tables.ts'

export interface MonthFile {
  name: string
  title: string
  render(): string | AsyncIterable<string> | Promise<string | Uint8Array>
}

/** A workbook is made in memory. */
const MAX_WORKBOOK_ROWS = 5_000
/** About what a browser prints at once. */
const MAX_SCHEDULES = 2_000

async function collect<T>(parts: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = []
  for await (const part of parts) all.push(part)
  return all
}

async function* maskReceipts({ store }: AccountsDeps, pages: AsyncIterable<RowsPage>): AsyncGenerator<RowsPage> {
  const mask = receiptMasker(store)
  for await (const page of pages) {
    for (const { number, premiums, earlier, claims } of page.policies)
      for (const row of [...premiums, ...earlier, ...claims]) row.receipt = mask(number, row.receipt)
    yield page
  }
}

/** The pages of rows for each file of schedules. */
function splitSchedules({ pages }: ClosedMonth): number[][] {
  const parts: { count: number; pages: number[] }[] = []
  for (const [page, { schedules }] of pages.entries()) {
    const last = parts.at(-1)
    if (last && last.count + schedules <= MAX_SCHEDULES) {
      last.count += schedules
      last.pages.push(page)
    } else if (schedules > 0) parts.push({ count: schedules, pages: [page] })
  }
  return parts.map(part => part.pages)
}

/** A month's documents. An open month has drafts, and no journal: an accounting program would import it twice. */
export function monthFiles(given: AccountsDeps, summary: MonthSummary, insurer: Insurer): MonthFile[] {
  const { month, currency } = summary
  const deps = { ...given, currency }
  const closed = summary.closed && readClosed(deps, month)
  const rows = (pages?: number[]) =>
    maskReceipts(deps, closed ? closedRows(deps.store, closed, pages) : draftRows(deps, month))
  const files: MonthFile[] = []
  const add = (name: string, title: string, render: MonthFile['render']) =>
    files.push({ name: `${month}-${closed ? '' : 'draft-'}${name}`, title, render })
  add('statement.html', 'Statement', () => statementPage(summary))
  add('reconciliation.csv', 'Reconciliation', () => {
    const section = reconciliationSection(summary, decimalWriter(currency))
    return csvText([section.columns, ...section.rows.map(({ cells }) => cells)])
  })
  add('premiums.csv', 'Premium bordereau', () => bordereauCsv(deps, PREMIUMS, rows()))
  add('claims.csv', 'Claims bordereau', () => bordereauCsv(deps, CLAIMS, rows()))
  add('entries.csv', 'All entries', () => entriesCsv(deps.store, summary))
  if (!closed) return files
  const count = closed.pages.reduce((sum, { premiums, claims }) => sum + premiums + claims, 0)
  if (count > 0 && count <= MAX_WORKBOOK_ROWS)
    add('bordereaux.xlsx', 'Both bordereaux for Excel', () => bordereauxWorkbook(deps, rows()))
  add('journal.csv', 'Journal for QuickBooks', () => journalCsv(summary))
  add('hledger.journal', 'Journal for hledger', () => journalText(summary))
  const parts = splitSchedules(closed)
  for (const [n, pages] of parts.entries())
    add(`schedules-${n + 1}.html`, `Policy schedules${parts.length > 1 ? ` ${n + 1}` : ''}`, async () =>
      schedulesPage(deps, insurer, await collect(rows(pages))),
    )
  return files
}

export async function renderFile(file: MonthFile): Promise<Buffer> {
  const content = await file.render()
  if (typeof content === 'string' || content instanceof Uint8Array) return Buffer.from(content)
  return Buffer.concat((await collect(content)).map(text => Buffer.from(text)))
}
