/** The bordereaux as tables. A bigint is an amount, and null an unknown one. */
import { csvText, spreadsheetLines } from '@nexus/kit/csv'
import { currencyDecimals } from '../../formats/currency.ts'
import { knownName } from '../../people/register/identity.ts'
import { decimalWriter } from '../amounts.ts'
import type { PolicyRows, PremiumRow, RowsPage } from '../bordereaux.ts'
import type { AccountsDeps } from '../deps.ts'
import { UNKNOWN } from '../report/lines.ts'

type Cell = string | bigint | null

interface Bordereau {
  title: string
  columns: readonly string[]
  rows(deps: AccountsDeps, page: RowsPage): Cell[][]
}

export function insuredOf({ vault }: AccountsDeps, { payee }: Pick<PolicyRows, 'payee'>): string {
  const entry = payee && vault.get(payee)
  return entry ? knownName(entry) || UNKNOWN : '(erased)'
}

export const grossAmount = ({ priceAmount, subsidyAmount }: PremiumRow): bigint | null =>
  subsidyAmount === null ? null : priceAmount + subsidyAmount

export const PREMIUMS: Bordereau = {
  title: 'Premiums',
  columns: [
    'Policy number',
    'Name',
    'Cooperative',
    'Place',
    'Transaction',
    'Date',
    'Period from',
    'Period to',
    'Currency',
    'Sum insured',
    'Gross premium',
    'Subsidy',
    "Farmer's part",
    'Paid by',
    'Receipt',
  ],
  rows: (deps, { policies, terms }) =>
    policies.flatMap(policy =>
      policy.premiums.map(row => [
        policy.number,
        insuredOf(deps, policy),
        policy.cooperative,
        policy.place,
        row.type,
        row.day,
        terms[policy.cover]?.firstDay ?? UNKNOWN,
        terms[policy.cover]?.lastDay ?? UNKNOWN,
        deps.currency,
        row.sumAmount,
        grossAmount(row),
        row.subsidyAmount,
        row.priceAmount,
        row.payer || 'farmer',
        row.receipt,
      ]),
    ),
}

export const CLAIMS: Bordereau = {
  title: 'Claims',
  columns: [
    'Policy number',
    'Place',
    'Phase',
    'Reading',
    'Currency',
    'Due',
    'Paid this month',
    'Paid',
    'Outstanding',
    'Date paid',
    'Receipt',
    'Reason if unpaid',
  ],
  rows: ({ currency }, { policies }) =>
    policies.flatMap(({ number, place, claims }) =>
      claims.map(row => [
        number,
        place,
        row.phase,
        row.reading,
        currency,
        row.dueAmount,
        row.monthAmount,
        row.paidAmount,
        row.dueAmount === null ? null : row.dueAmount - row.paidAmount,
        row.day,
        row.receipt,
        row.reason,
      ]),
    ),
}

export async function* bordereauCsv(
  deps: AccountsDeps,
  { columns, rows }: Bordereau,
  pages: AsyncIterable<RowsPage>,
): AsyncGenerator<string> {
  const decimal = decimalWriter(deps.currency)
  yield csvText([columns])
  for await (const page of pages)
    yield spreadsheetLines(
      rows(deps, page).map(cells => cells.map(cell => (typeof cell === 'string' ? cell : decimal(cell)))),
    )
}

/** Both bordereaux. Unlike a CSV file, a workbook keeps a receipt of many digits as text. */
export async function bordereauxWorkbook(deps: AccountsDeps, pages: AsyncIterable<RowsPage>): Promise<Uint8Array> {
  const [{ createBook, decimalFormat }, { writeXlsx }] = await Promise.all([
    import('@nexus/cover/workbook/book'),
    import('@nexus/cover/workbook/xlsx'),
  ])
  const book = createBook()
  const decimal = decimalWriter(deps.currency)
  const format = decimalFormat(currencyDecimals(deps.currency))
  for await (const page of pages)
    for (const { title, columns, rows } of [PREMIUMS, CLAIMS])
      for (const cells of rows(deps, page)) {
        const table = book.table(title)
        const row = table.rows
        for (const [n, cell] of cells.entries())
          table
            .column(columns[n] ?? '')
            .set(row, typeof cell === 'bigint' ? Number(decimal(cell)) : (cell ?? UNKNOWN), { format })
      }
  return writeXlsx(book)
}
