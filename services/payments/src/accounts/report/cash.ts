import { scaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../../formats/currency.ts'
import { openComplaints } from '../../transfers/cash/complaints.ts'
import { findLists } from '../../transfers/cash/office.ts'
import { describeList } from '../../transfers/cash/status.ts'

/** What the states of an import's payments do not tell a donor about its cash. It names no person. */
export const cashNotes = (store: Store, number: number, at: string): string[] =>
  findLists(store, 'import', number).flatMap(issued => {
    const { cell, currency, decimals } = issued.list
    const { cash, local } = describeList(store, issued, at)
    const units = (amount = '0') => scaleDecimal(amount, decimals)
    const short = cash.counted === null ? 0n : units(cash.unaccounted)
    const sums: [bigint, string][] = [
      [units(cash.repeated), 'paid again for vouchers that were paid already'],
      [units(cash.overruled), 'recorded by the cashier, and found unpaid'],
      [short, 'short at the final count'],
      [-short, 'over at the final count'],
      [units(local?.borneByFunder), "paid on a local release, without the office's"],
    ]
    const notes = sums.filter(([sum]) => sum > 0n).map(([sum, what]) => `${moneyText(sum, currency)} ${what}`)
    const { length } = openComplaints(store, issued.id)
    if (length > 0) notes.push(`${length} open ${length === 1 ? 'complaint' : 'complaints'}`)
    return notes.map(note => `${cell}, import ${number}: ${note}`)
  })
