import { csvText } from '@nexus/kit/csv'
import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { plainName } from '@nexus/kit/tables/dialect'
import { dialectOf } from '@nexus/kit/tables/header'
import { readRecords } from '@nexus/kit/tables/records'
import { tableText } from '@nexus/kit/tables/table-text'
import { fileIdOf } from '@nexus/payments/formats/counterpart'
import { currencyDecimals } from '@nexus/payments/formats/currency'
import type { TableTemplate } from '@nexus/payments/formats/template'
import { bookedAfter, faultOf, RETURNED_AFTER } from './faults.ts'
import { type AnswerFile, dateOf, type Institution, type Taken } from './institution.ts'

interface Order {
  reference: string
  account: string
  amount: string
}
interface Received extends Taken {
  orders: Order[]
}

const OPENING = 1_000_000_000n

/** A provider of mobile money that takes and answers spreadsheets as its template says. */
export function provider({ file, results, currency }: TableTemplate): Institution<Received> {
  const columnOf = (...values: string[]) =>
    plainName(file.columns.find(one => 'value' in one && values.includes(one.value))?.name ?? '')
  const [reference, account, amount] = [
    columnOf('reference'),
    columnOf('phone', 'internationalPhone', 'account'),
    columnOf('amount'),
  ]
  const header = [results.reference, results.status, results.amount ?? 'Amount', results.reason ?? 'Reason']
  const table = (rows: readonly (readonly string[])[]) => csvText([header, ...rows])

  const read = (bytes: Uint8Array) => {
    const text = tableText(bytes)
    const dialect = dialectOf(text, names => [reference, account, amount].every(name => names.includes(name)))
    if (!dialect) throw new Error(`the file needs the columns ${[reference, account, amount].join(', ')}`)
    const orders: Order[] = []
    let places: number[] | undefined
    readRecords(text, dialect, fields => {
      if (places) {
        const [first = '', second = '', third = ''] = places.map(place => fields[place] ?? '')
        orders.push({ reference: first, account: second, amount: third })
      } else places = [reference, account, amount].map(name => fields.map(plainName).indexOf(name))
    })
    return { message: fileIdOf(bytes), orders }
  }

  /** News of a payment on a day after its file came; null if there is no news. */
  const newsOf = (order: Order, after: number): string[] | null => {
    const fault = faultOf(order.account)
    const row = (status: string, reason = '') => [order.reference, status, order.amount, reason]
    if (fault === 'refused' && after === 0) return row(results.refused[0] ?? '', 'Not registered')
    if (fault === 'refused' && after === 1) return row(results.refused[0] ?? '', 'Still not registered')
    if (fault === 'refused-later' && after === 1) return row(results.refused[0] ?? '', 'Account closed')
    if (fault === 'refused-later' && after === 2) return row(results.refused[0] ?? '', 'Account still closed')
    if (fault === 'not-answered') return after === 1 ? row(results.paid[0] ?? '') : null
    if (after === bookedAfter(fault)) return row(results.paid[0] ?? '')
    if (fault === 'returned' && after === RETURNED_AFTER) return row((results.returned ?? ['reversed'])[0] ?? '')
    return after === 0 ? row('Pending') : null
  }

  const answersTo = ({ message, day: first, orders }: Received & { day: number }, today: number): AnswerFile[] => {
    const faults = new Set(orders.map(one => faultOf(one.account)))
    const files: AnswerFile[] = []
    for (let day = first; day <= Math.min(today, first + RETURNED_AFTER); day++) {
      const rows = orders.flatMap(order => {
        const news = newsOf(order, day - first)
        return news ? [news] : []
      })
      if (rows.length === 0) continue
      const name = `${dateOf(day)}-${message}-results`
      const whole = () => table(rows)
      const isCut = faults.has('cut-off') && day === first
      files.push({ name: `${name}.csv`, text: isCut ? () => whole().slice(0, whole().length * 0.7) : whole })
      if (isCut && today > day) files.push({ name: `${name}-again.csv`, text: whole })
      if (faults.has('answered-twice')) files.push({ name: `${name}-copy.csv`, text: whole })
    }
    return files
  }
  return {
    ending: 'csv',
    read,
    answersUntil: (today, received) => received.flatMap(one => answersTo(one, today)),
    balance(today, received) {
      const decimals = currencyDecimals(currency)
      const paid = received.flatMap(({ orders, day }) =>
        orders.filter(({ account }) => {
          const fault = faultOf(account)
          const after = bookedAfter(fault)
          return after !== null && day + after <= today && !(fault === 'returned' && day + RETURNED_AFTER <= today)
        }),
      )
      const left = paid.reduce((sum, { amount }) => sum - scaleDecimal(amount, decimals), OPENING)
      return { amount: unscaleDecimal(left, decimals), currency }
    },
    copyRefusal(message, day) {
      const text = () => table([['', 'Duplicate file', '', `${message} was taken before`]])
      return { name: `${day}-${message}-duplicate.csv`, text }
    },
  }
}
