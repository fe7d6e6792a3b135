import { markedCsvLines } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals } from '../../formats/currency.ts'
import { isBic } from '../../formats/iso20022/iban.ts'
import { isBank, paysCash, paysPhones, type Template } from '../../formats/template.ts'
import { eachPayment, importOf, type Payment } from '../../store/ledger.ts'

/** By header. */
type Cells = Record<string, (payment: Payment) => string | undefined>

function destinationCells(layout: Template): Cells {
  if (!isBank(layout) && paysPhones(layout)) return { phone: one => one.destination, network: one => one.bank }
  if (paysCash(layout)) return { place: one => one.bank, phone: one => one.phone }
  const common: Cells = { account: one => one.destination, phone: one => one.phone }
  if (!isBank(layout)) return { ...common, 'bank code': one => one.bank }
  return {
    ...common,
    bic: ({ bank }) => (isBic(bank) ? bank : ''),
    'clearing number': ({ bank }) => (isBic(bank) ? '' : bank),
    town: one => one.town,
    country: one => one.country,
  }
}

/** The people of an import with all corrections, as a list that another ledger can import. */
export function importAsList(store: Store, number: number): string {
  const { layout, currency } = importOf(store, number)
  const decimals = currencyDecimals(currency)
  const cells: Cells = {
    id: one => one.person,
    name: one => one.name,
    ...destinationCells(layout),
    amount: one => unscaleDecimal(BigInt(one.amount), decimals),
    currency: () => currency,
    language: one => one.language,
    'date of birth': one => one.birthDate,
    nationality: one => one.nationality,
    ...(eachPayment(store, number).some(one => one.verification) && { verification: one => one.verification }),
  }
  const rows = eachPayment(store, number).map(payment => Object.values(cells).map(cell => cell(payment) ?? ''))
  return markedCsvLines([Object.keys(cells), ...rows])
}
