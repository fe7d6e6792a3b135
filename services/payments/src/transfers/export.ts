import { csvText, spreadsheetLines } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { Row, Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals } from '../formats/currency.ts'
import { personKey } from '../formats/same-person.ts'
import { personal } from '../store/encryption/personal.ts'
import { eachPayment, type ImportRow, type Payment } from '../store/ledger.ts'
import { ledgerTables } from '../store/ledger-tables.ts'
import { TEXT_SUFFIX } from './paid-texts.ts'

const COLUMNS = [
  'Payment',
  'Purpose',
  'Import',
  'Row',
  'ID',
  'Name',
  'Number',
  'Bank',
  'Amount',
  'Currency',
  'State',
  'Reason',
  'Imported by',
  'Approved by',
  'Approved',
  'Sent',
  'Replaces',
  'Answers',
  'Town',
  'Country',
  'Birth date',
  'Nationality',
  'Phone',
  'Language',
  'Records',
]
const ROWS_AT_ONCE = 500

/** A payment's rows in other tables, by table. */
type Records = Record<string, Row[]>

/** All that the ledger has of everybody, or of one person, as a table: the header, then one line for each payment. */
export function* exportRows(store: Store, person?: string): Generator<string> {
  yield csvText([COLUMNS])
  for (const one of store.all<ImportRow>('SELECT * FROM imports WHERE isReplaced = 0 ORDER BY number')) {
    const payments = eachPayment(store, one.number).filter(
      payment => person === undefined || personKey(payment.person) === personKey(person),
    )
    for (const page of inPages(payments)) {
      const records = findRecords(store, page)
      for (const payment of page) yield spreadsheetLines([cells(one, payment, records.get(payment.id) ?? {})])
    }
  }
}

function* inPages(payments: Iterable<Payment>): Generator<Payment[]> {
  let page: Payment[] = []
  for (const payment of payments) {
    if (page.push(payment) < ROWS_AT_ONCE) continue
    yield page
    page = []
  }
  if (page.length > 0) yield page
}

function findRecords(store: Store, payments: readonly Payment[]): Map<string, Records> {
  const found = new Map<string, Records>()
  const add = (id: string, table: string, rows: Row[] | undefined) => {
    if (rows) found.set(id, { ...found.get(id), [table]: rows })
  }
  const select = (table: string, column: string, key: (payment: Payment) => string, isPersonal = false) => {
    const keys = payments.map(payment => (isPersonal ? personal(store, key(payment)) : key(payment)))
    const sql = `SELECT * FROM ${table} WHERE ${column} IN (${keys.map(() => '?').join(', ')}) ORDER BY rowid`
    const rows = Map.groupBy(store.all(sql, ...keys), row => row[column])
    return (payment: Payment) => rows.get(key(payment))
  }
  for (const { name } of ledgerTables().filter(({ columns }) => columns.includes('payment'))) {
    const rowsFor = select(name, 'payment', ({ id }) => id)
    for (const payment of payments)
      add(
        payment.id,
        name,
        rowsFor(payment)?.map(({ payment: _, ...row }) => row),
      )
  }
  const textsFor = select('sms', 'id', ({ id }) => id + TEXT_SUFFIX)
  const namesFor = select('name_checks', 'name', ({ name }) => name, true)
  for (const payment of payments) {
    add(
      payment.id,
      'sms',
      textsFor(payment)?.map(({ state = null }) => ({ state })),
    )
    // A namesake's account is another person's data.
    const names = namesFor(payment)?.filter(
      row => row['destination'] === payment.destination && row['bank'] === payment.bank,
    )
    if (names?.length) add(payment.id, 'name_checks', names)
  }
  return found
}

function cells(one: ImportRow, payment: Payment, records: Records): string[] {
  const { id, row, person, name, destination, bank, amount, state, reason, replaces } = payment
  const { town, country, birthDate = '', nationality = '', phone = '', language = '' } = payment
  const more = { ...records, ...(payment.verification && { verification: payment.verification }) }
  const answers = (records['payment_answers'] ?? []).map(({ said, day, receipt }) =>
    [said, day, receipt].filter(Boolean).join(' '),
  )
  return [
    id,
    one.purpose,
    `${one.number}`,
    `${row}`,
    person,
    name,
    destination,
    bank,
    unscaleDecimal(BigInt(amount), currencyDecimals(one.currency)),
    one.currency,
    state,
    reason,
    one.importedBy,
    one.approvedBy ?? '',
    one.approvedAt ?? '',
    one.sentAt ?? '',
    replaces ?? '',
    answers.join('; '),
    town,
    country,
    birthDate,
    nationality,
    phone,
    language,
    Object.keys(more).length > 0 ? JSON.stringify(more) : '',
  ]
}
