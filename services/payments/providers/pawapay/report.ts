import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { Refusal } from '@nexus/kit/refusal'
import { tableText } from '@nexus/kit/tables/table-text'
import { currencyDecimals, type Heard, hear, type Payment, sentRows, sourceOf } from '@nexus/payments/provider'
import type { Store } from '@nexus/runtime/database/sqlite'
import { failureText } from './failures.ts'

type Cell = (column: string) => string
type Known = Pick<Payment, 'state' | 'amount'>

const UNDER_WAY = ['ACCEPTED', 'ENQUEUED', 'PROCESSING', 'SUBMITTED', 'IN_RECONCILIATION']
/** Our own words for a payout of which pawaPay said nothing. They change no result. */
const SILENCES: Readonly<Record<string, string>> = {
  NO_ANSWER: 'pawaPay did not answer: ask again',
  NOT_FOUND: 'pawaPay does not have the payout yet: ask again in 15 minutes',
  WAITING: 'not sent yet: pawaPay is still working on the payout that this one replaces. Ask again',
  SENT_ELSEWHERE:
    'not sent: another copy of this ledger has sent this file, and may have paid this person by a retry. See "After a restore" in the manual',
  MISSING: 'pawaPay accepted the payout, and does not know it now: check the API token, and ask pawaPay',
}
/** pawaPay's clock and ours may differ by so much. */
const SKEW_MS = 10 * 60_000

/** INV-PAY-12: the same list and purpose give the same payout IDs in a new ledger. Reports of earlier releases have only the day. */
function isOlder(cell: Cell, importedAt: string): boolean {
  if (importedAt === '' || (cell('created') === '' && cell('date') === '')) return false // the bridge's IDs come from the chain
  const time = cell('created') || `${cell('date')}T23:59:59Z`
  // A spreadsheet program may have rewritten the time, and then it proves nothing.
  return !/^\d{4}-\d\d-\d\d[T ]/.test(time) || !(Date.parse(time) >= Date.parse(importedAt) - SKEW_MS)
}

const olderText = (day: string): string =>
  `pawaPay made this payout on ${day}, before this import, for another ledger. If this is a new payout, import the list with another purpose. If it is the same one, two people record it as paid`

function answerIn(cell: Cell, payment: Known, { currency, importedAt }: { currency: string; importedAt: string }) {
  const status = cell('status').toUpperCase()
  const answer = (said: Heard['said'], reason = '') => ({ said, reason })
  if (status === 'NOT_SENT') return null
  const silence = SILENCES[status]
  if (silence) return payment.state === 'sent' || payment.state === 'unknown' ? answer('unknown', silence) : null
  if (status === 'FAILED' || status === 'REJECTED')
    return answer('refused', failureText(cell('reason') || 'UNSPECIFIED_FAILURE'))
  if (isOlder(cell, importedAt)) return { ...answer('unknown', olderText(cell('date'))), isOlder: true }
  if (UNDER_WAY.includes(status))
    return payment.state === 'sent'
      ? answer('accepted')
      : answer('unknown', 'pawaPay is still working on it: ask again')
  if (status !== 'COMPLETED') return answer('unknown', `status ${status}`)
  const amount = trimDecimal(unscaleDecimal(BigInt(payment.amount), currencyDecimals(currency)))
  return trimDecimal(cell('amount').replace(',', '.')) === amount
    ? answer('settled')
    : answer('unknown', 'paid, but the results have another amount')
}

/**
 * Takes over a report that the connection wrote of pawaPay's answers.
 * @returns null if this is another kind of file
 * @throws Refusal
 */
export function applyPawaPayReport(
  store: Store,
  found: { number: number; currency: string; importedAt: string },
  bytes: Uint8Array,
  reasonOf: (reason: string) => string,
) {
  const { number } = found
  const rows = sentRows(Buffer.from(tableText(bytes)))?.map(
    (cell): Cell =>
      column =>
        cell(column).trim(),
  )
  if (!rows?.some(cell => cell('status') && (cell('asked') || cell('created')))) return null
  const applied = { unmatched: [] as number[], unanswered: 0, contradictions: [] as number[], problems: [] as string[] }
  const source = sourceOf(bytes)
  for (const [place, cell] of rows.entries()) {
    const row = place + 2
    const id = cell('paymentid').toUpperCase()
    const payment = store.get<Known>(
      'SELECT state, amount FROM payments WHERE id = ? AND import = ? AND part IS NOT NULL',
      id,
      number,
    )
    if (!payment) applied.unmatched.push(row)
    const answer = payment && answerIn(cell, payment, found)
    if (!answer) continue
    const { said, reason } = answer
    const details = 'isOlder' in answer ? {} : { receipt: cell('receipt'), day: cell('date') }
    const change = hear(store, id, { said, source, reason: reasonOf(reason), ...details })
    if (said === 'refused' && change.state === 'paid') applied.contradictions.push(row)
    else if ('isOlder' in answer && change.state !== 'paid') applied.problems.push(`${id}: ${reason}`)
    else if (change.problem !== null) applied.problems.push(change.problem)
  }
  if (applied.unmatched.length < rows.length) return applied
  throw new Refusal(
    'no-match',
    `no row has the reference of a payment of import ${number}: look whether these are the results of another import`,
  )
}
