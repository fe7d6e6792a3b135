import type { Store } from '@nexus/runtime/database/sqlite'
import { keepFee } from '../../store/fees.ts'
import { heardOf } from '../../store/heard.ts'
import { amountReader } from './amounts.ts'
import type { Reply } from './reply.ts'

const ASK = 'Ask the provider'
/** Not a filler such as `-`, `0` or `N/A`. Among the rows of one payment, a short one will do. */
const hasReceipt = (text: string): boolean => /[1-9]/.test(text)

/**
 * Names the payments that a file has twice, and keeps the fees of both. Rows with one receipt are one transfer.
 * @param repeated the payment of each row that says "paid", where it has several
 */
export function takeRepeated(
  store: Store,
  { eachRow, currency }: Reply,
  repeated: ReadonlyMap<number, string>,
): string[] {
  if (repeated.size === 0) return []
  const fees = amountReader(currency, true)
  const transfers = new Map<string, { line: number; receipt: string; fee: bigint | null }[]>()
  eachRow(({ line, receipt, fee }) => {
    const id = repeated.get(line)
    if (id === undefined) return
    const known = transfers.get(id) ?? []
    if (hasReceipt(receipt) && known.some(one => one.receipt === receipt)) return
    known.push({ line, receipt, fee: fees.read(fee) })
    transfers.set(id, known)
  })
  const problems: string[] = []
  for (const [id, rows] of transfers) {
    if (rows.length === 1) continue
    const isCertain = rows.every(({ receipt }) => hasReceipt(receipt))
    const times = rows.length === 2 ? 'twice' : `${rows.length} times`
    problems.push(
      `${id}: ${isCertain ? '' : 'perhaps '}paid ${times}: rows ${rows.map(({ line }) => line).join(', ')}. ${ASK}`,
    )
    if (isCertain && rows.every(({ fee }) => fee !== null))
      keepFee(
        store,
        id,
        rows.reduce((sum, { fee }) => sum + (fee ?? 0n), 0n),
        currency,
      )
  }
  return problems
}

/** The results of a second upload often come as a file of their own. @returns the problem, or null */
export function otherReceipt(
  store: Store,
  id: string,
  { line, receipt }: { line: number; receipt: string },
): string | null {
  if (!hasReceipt(receipt)) return null
  const isOther = heardOf(store, id).some(
    one => one.said === 'settled' && hasReceipt(one.receipt) && one.receipt !== receipt,
  )
  return isOther ? `${id}: perhaps paid twice: row ${line} has another receipt than an earlier file. ${ASK}` : null
}
