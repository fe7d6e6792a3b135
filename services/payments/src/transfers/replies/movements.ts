/** Rows that move another amount than their payment's: fees, parts and reversals. */
import { plainWords } from '../../formats/letters.ts'
import type { Amounts } from './amounts.ts'
import type { Status, Target } from './reply.ts'
import type { EachRow, ReplyRow } from './table.ts'

/** Stands for the status of a statement's row that completed a reversal. */
export const REVERSAL = 'reversal, paid in'

const describe = ({ reason, details = '' }: ReplyRow): string => plainWords(`${reason} ${details}`)

/** On a statement, money that came in is "completed" too. It is a reversal, or no answer to a payment. */
export const withIncoming =
  (eachRow: EachRow, readStatus: (text: string) => Status): EachRow =>
  visit =>
    eachRow(row => {
      const { paidIn = '' } = row
      if (!/[1-9]/.test(paidIn) || /[1-9]/.test(row.amount)) return visit(row)
      const status = readStatus(row.status)
      const isReversal =
        status === 'returned' || (status === 'paid' && /revers|refund|return|annul|rembours|devol/.test(describe(row)))
      visit(isReversal ? { ...row, status: REVERSAL, amount: paidIn } : { ...row, key: '' })
    })

/** A provider can keep so much of a payment that it returns, as its fee. */
const MAX_KEPT_PERCENT = 5n

/** @returns null for a row about the whole payment; else what moved to the person, which is negative for a reversal */
export function readMovement(
  row: ReplyRow,
  status: Status,
  target: Target,
  amounts: Amounts,
): bigint | 'fee' | 'unclear' | null {
  if ((status !== 'paid' && status !== 'returned') || !/[1-9]/.test(row.amount)) return null
  if (amounts.isAmount(row.amount, target.amount)) return null
  const whole = BigInt(target.amount)
  const units = amounts.read(row.amount)
  if (units === null || units > whole) return status === 'returned' && units === null ? 'unclear' : null
  if (2n * units < whole && /\b(charges?|fees?|tax|levy|frais|comision|الرسوم)\b/.test(describe(row))) return 'fee'
  if (status === 'paid') return units
  return (whole - units) * 100n <= whole * MAX_KEPT_PERCENT ? null : -units
}
