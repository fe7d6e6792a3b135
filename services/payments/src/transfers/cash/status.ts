/** Where each list stands, and whether its cash adds up. */

import { min } from '@nexus/kit/bigint'
import { csvText } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { DAY_MS } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { voucherAccount } from '../../formats/cash/account.ts'
import { shortId } from '../../formats/cash/codes.ts'
import { expiryMs } from '../../formats/cash/documents.ts'
import { type PaymentState, totalOf } from '../../store/ledger.ts'
import { openComplaints } from './complaints.ts'
import { findLists, type Issued, listPayments, requireLists } from './office.ts'
import { reconcileList } from './reconcile.ts'
import { storedReports } from './reports.ts'
import { duplicateWarnings, retryImports } from './retries.ts'

/** The lists of one import, or all. */
export const issuedLists = (store: Store, number?: number): Issued[] =>
  number === undefined
    ? store
        .all<{ import: number }>('SELECT DISTINCT import FROM cash_lists ORDER BY import')
        .flatMap(row => findLists(store, 'import', row.import))
    : requireLists(store, number)

/** Amounts are decimal text. */
export function describeList(store: Store, issued: Issued, at: string) {
  const { id, list, closedAt, releasedAt } = issued
  const found = reconcileList(list, storedReports(store, id))
  const { paidOut, counted, outcomes, problems } = found
  const payments = listPayments(store, id)
  const decimal = (units: bigint) => unscaleDecimal(units, list.decimals)
  const tally = (state: PaymentState) => {
    const some = payments.filter(payment => payment.state === state)
    return { households: some.length, amount: decimal(totalOf(some)) }
  }
  const reportedAt =
    store.get<{ last: string | null }>('SELECT max(readAt) AS last FROM cash_reports WHERE list = ?', id)?.last ?? null
  const isReleased = releasedAt !== null || found.hasOfficeRelease
  const stages = {
    closed: closedAt !== null,
    ended: counted !== null,
    overdue: Date.parse(at) >= expiryMs(list),
    released: isReleased,
    'released locally': found.releasedLocallyBy.length > 0,
  }
  const stage = Object.entries(stages).find(([, holds]) => holds)?.[0] ?? 'not released'
  if (stage === 'overdue') problems.push('the vouchers have expired: get the final report, or close the cell')
  if (outcomes.some(one => one.kind === 'paid' && one.at > Date.parse(reportedAt ?? at) + DAY_MS))
    problems.push("the phone's clock is ahead: do not rely on its times")
  for (const payment of openComplaints(store, id))
    problems.push(`${payment}: a complaint waits for two people to decide`)
  for (const { earlier, later, state, laterState } of replacedInVain(store, id)) {
    const advice =
      laterState === 'paid'
        ? 'that one is paid, so ask the household what it got'
        : 'stop that one if you can, or the household may be paid twice'
    problems.push(`${earlier} is ${state} after all, and ${later} replaced it: ${advice}`)
  }
  problems.push(...duplicateWarnings(store, issued))
  for (const { payment, state } of leftInVain(store, id))
    problems.push(
      `${payment} is ${state} after all, and was left to the escrow: write a new file of the unpaid vouchers, and stop its new order if you can, or the household may be paid twice`,
    )
  const recorded = payments.filter((_, index) => outcomes[index]?.kind === 'paid')
  const retries = retryImports(store, id)
  return {
    import: issued.import,
    cell: list.cell,
    list: shortId(id),
    currency: list.currency,
    from: list.from,
    expires: list.expires,
    stage,
    reportedAt,
    paid: tally('paid'),
    unpaid: tally('refused'),
    /** How many of the unpaid households are in a later import. */
    retried: payments.filter(one => one.state === 'refused' && retries.has(one.id)).length,
    unknown: tally('unknown'),
    open: tally('sent'),
    cash: {
      given: decimal(BigInt(list.limit)),
      paidOut: decimal(paidOut),
      repeated: decimal(paidOut - totalOf(recorded)),
      overruled: decimal(totalOf(recorded.filter(({ state }) => state === 'refused'))),
      counted: counted === null ? null : decimal(counted),
      unaccounted: decimal(BigInt(list.limit) - paidOut - (counted ?? 0n)),
    },
    local: list.local && {
      funder: list.local.funder,
      agreedBy: list.local.agreedBy,
      limit: decimal(BigInt(list.local.limit)),
      releasedBy: found.releasedLocallyBy,
      paid: decimal(found.paidLocally),
      // Copies of a phone can each pay up to the limit. The funder agreed to it once.
      borneByFunder: decimal(isReleased ? 0n : min(found.paidLocally, BigInt(list.local.limit))),
    },
    problems,
  }
}
export type ListStatus = ReturnType<typeof describeList>

/** Vouchers that a late report took out of "refused" after another payment had left in their place. */
const replacedInVain = (store: Store, list: string) =>
  store.all<{ earlier: string; later: string; state: string; laterState: string }>(
    `WITH RECURSIVE attempts (earlier, later, standing) AS (
       SELECT id, id, state FROM cash_vouchers JOIN payments ON id = payment
       WHERE list = ? AND state <> 'refused' AND id IN (SELECT replaces FROM payments)
       UNION ALL SELECT earlier, id, standing FROM attempts JOIN payments ON replaces = later
     )
     SELECT earlier, later, standing AS state, payments.state AS laterState FROM attempts JOIN payments ON id = later
     WHERE later <> earlier AND part IS NOT NULL AND payments.state <> 'refused' ORDER BY earlier`,
    list,
  )

const leftInVain = (store: Store, list: string) =>
  store.all<{ payment: string; state: string }>(
    `SELECT payment, state FROM cash_vouchers JOIN payments ON id = payment
     WHERE list = ? AND state <> 'refused' AND id IN (SELECT payment FROM cash_left_to_escrow) ORDER BY serial`,
    list,
  )

const HEADER = ['Cell', 'Voucher', 'ID', 'Name', 'Amount', 'State', 'Reason', 'Payment', 'Account', 'Retried in import']

/** Names the household of each voucher. It has no codes. */
export const householdsTable = (store: Store, lists: readonly Issued[]): string =>
  csvText([
    HEADER,
    ...lists.flatMap(({ id, list }) => {
      const retries = retryImports(store, id)
      return listPayments(store, id).map((payment, index) => [
        list.cell,
        `${index + 1}`,
        payment.person,
        payment.name,
        unscaleDecimal(BigInt(payment.amount), list.decimals),
        payment.state,
        payment.reason,
        payment.id,
        voucherAccount(id, list, index + 1),
        `${retries.get(payment.id) ?? ''}`,
      ])
    }),
  ])
