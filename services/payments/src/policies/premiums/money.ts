/** The side of the phone: asks for premiums, gives them back, and keeps checking what the provider says of both. */

import { NexusError } from '@nexus/kit/errors'
import { moneyText } from '../../formats/currency.ts'
import { inTurns } from '../../formats/name-check.ts'
import type { Report } from '../../transfers/connections/deposits.ts'
import { explainFailure } from '../../transfers/connections/failure.ts'
import { recordSales } from '../journal.ts'
import { PAID_LATE, takeLatePremium } from '../late.ts'
import type { SellerDeps } from './deps.ts'
import type { Sale } from './sale-types.ts'
import { type Change, changeSale, findSales } from './sales.ts'

type MoneyDeps = Pick<SellerDeps, 'store' | 'provider' | 'buyers' | 'clock' | 'config' | 'log' | 'seals' | 'replica'> &
  Partial<Pick<SellerDeps, 'calls'>>

/** Providers correct results, so we keep asking for this long. */
const WATCH_MS = 30 * 86_400_000
const MAX_PAUSE_MS = 6 * 3_600_000
const MAX_PER_PASS = 100

/** One pass over the sales that are due. Safe to stop at any moment. @returns whether more are due */
export async function followMoney(deps: MoneyDeps): Promise<boolean> {
  const { store, clock, log } = deps
  const due = (states: string) =>
    findSales(store, `state IN (${states}) AND dueMs <= ? ORDER BY dueMs LIMIT ${MAX_PER_PASS}`, clock.nowMs())
  const groups = [due("'asked', 'refunding'"), due("'declined', 'covered', 'refunded'")]
  const changes = new Map<Sale, Change>()
  const held = recordWaiting(deps, groups.flat().filter(isWaiting))
  await inTurns(
    groups.flat().filter(sale => !held.includes(sale)),
    async sale => {
      const follow = sale.state === 'refunding' || sale.state === 'refunded' ? followRefund : followDeposit
      const change = await follow(deps, sale).catch(error => {
        if (!(error instanceof NexusError)) throw error
        log.warn({ sale: sale.id, problem: error.message }, 'the provider gives no clear answer')
        return { dueMs: nextCheck(deps, sale), reason: noteProblem(sale, error.message) }
      })
      changes.set(sale, change)
    },
  )
  if (changes.size === 0) return false
  store.atomically(() => {
    for (const [sale, heard] of changes) {
      const isLate = sale.state === 'declined' && heard.state === 'paid'
      const change = isLate ? { ...heard, ...takeLatePremium(deps, sale) } : heard
      if (change.state === 'paid' && deps.seals) change.seal = deps.seals.sealPaid(sale)
      if (changeSale(store, sale, change, clock.nowMs()) && change.state)
        log.info({ sale: sale.id, state: change.state, reason: change.reason }, 'sale moved on')
    }
  })
  return groups.some(group => group.length === MAX_PER_PASS)
}

const isWaiting = ({ state }: Sale) => state === 'asked' || state === 'refunding'

const recorded = new WeakMap<MoneyDeps['store'], Set<string>>()

/** A sale is looked at many times, and needs one entry in the journal for each state. @returns those that are held */
function recordWaiting({ store, clock, replica }: MoneyDeps, sales: readonly Sale[]): Sale[] {
  const known = recorded.get(store) ?? new Set()
  const fresh = sales.filter(({ id, state }) => !known.has(`${state} ${id}`))
  if (fresh.length > 0) replica?.flush()
  const held = recordSales(store, fresh, clock.nowMs())
  for (const { id, state } of fresh) known.add(`${state} ${id}`)
  recorded.set(store, known)
  return held
}

const REFUND_NOTE = '; refund: '
/** Why the money goes back, without the refund's last problem. */
const refundCause = ({ reason }: Sale) => reason.split(REFUND_NOTE)[0] ?? ''

/** The reason of a sale that waits because of this problem. */
function noteProblem(sale: Sale, problem: string): string {
  if (sale.state === 'refunding') return `${refundCause(sale)}${REFUND_NOTE}${problem}`
  return sale.state === 'asked' ? problem : sale.reason
}

/** Ever less often. */
function nextCheck({ clock, config }: MoneyDeps, sale: Sale): number {
  const ageMs = clock.nowMs() - sale.sinceMs
  const pauseMs = Math.min(isWaiting(sale) ? Math.floor(ageMs / 8) : ageMs * 2, MAX_PAUSE_MS)
  return clock.nowMs() + Math.max(config.confirmMs, pauseMs)
}

/** The report changes nothing. */
const keep = (deps: MoneyDeps, sale: Sale): Change => ({
  heard: '',
  dueMs: isWaiting(sale) || deps.clock.nowMs() - sale.sinceMs < WATCH_MS ? nextCheck(deps, sale) : null,
})

/** One report decides nothing: the next one must say the same. */
function confirm({ clock, config }: MoneyDeps, sale: Sale, report: Report, change: Change): Change {
  const heard = report.status === 'completed' ? `completed ${report.amount}` : report.status
  return sale.heard === heard ? { heard: '', ...change } : { heard, dueMs: clock.nowMs() + config.confirmMs }
}

async function followDeposit(deps: MoneyDeps, sale: Sale): Promise<Change> {
  const { provider, clock, config } = deps
  if (sale.payer) return { dueMs: null }
  const report = await provider.checkDeposit(sale.id)
  const confirmed = (change: Change) => confirm(deps, sale, report, change)
  if (report.status === 'pending') return keep(deps, sale)
  if (report.status === 'completed') {
    if (sale.state === 'covered') return keep(deps, sale)
    const payment = { paidAmount: report.amount, ...(sale.policy && { receipt: report.receipt ?? '' }) }
    const wrong = `the payment was ${moneyText(report.amount, sale.currency)}, which is not the price`
    if (report.amount !== sale.priceAmount)
      return confirmed({ ...payment, state: 'refunding', reason: wrong, cause: 'wrong-amount' })
    // INV-PREM-1: before a restore, a late premium may have gone back, and a lost journal holds no declined sale.
    const isReturned = sale.state === 'declined' && (await provider.checkRefund(sale.id, 0)).status !== 'not-found'
    return confirmed(
      isReturned
        ? { ...payment, state: 'refunding', reason: PAID_LATE, cause: 'paid-late' }
        : { ...payment, state: 'paid' },
    )
  }
  if (sale.state === 'declined') return keep(deps, sale)
  if (sale.state === 'covered')
    return confirmed({ state: 'unclear', reason: 'the cover is bought, and the provider now denies the payment' })
  if (report.status === 'failed') return confirmed({ state: 'declined', reason: report.reason })
  if (clock.nowMs() - sale.sinceMs < config.requestMs) return ask(deps, sale)
  return confirmed({ state: 'declined', reason: sale.reason || 'the request never reached the provider' })
}

/** The provider ignores a repeat, so she is asked once. */
async function ask(deps: MoneyDeps, sale: Sale): Promise<Change> {
  if (findSales(deps.store, "id = ? AND state = 'asked'", sale.id).length === 0) return keep(deps, sale) // just cancelled
  const phone = deps.buyers.get(sale.payee)?.to
  if (phone === undefined) return { state: 'declined', reason: 'the person was erased from the vault' }
  const rejection = await deps.provider.requestDeposit({
    sale: sale.id,
    phone,
    network: sale.network,
    amount: sale.priceAmount,
    message: sale.name,
  })
  return rejection === null ? { ...keep(deps, sale), reason: '' } : { state: 'declined', reason: rejection }
}

/** All refunds of a sale as one report: a failed one can still complete. */
async function checkRefunds({ provider }: MoneyDeps, sale: Sale): Promise<Report> {
  const latest = await provider.checkRefund(sale.id, sale.failedRefunds)
  const reports = [latest]
  for (let n = 0; n < sale.failedRefunds && latest.status !== 'completed'; n++)
    reports.push(await provider.checkRefund(sale.id, n))
  const first = (status: Report['status']) => reports.find(report => report.status === status)
  return first('completed') ?? first('pending') ?? latest
}

const NO_REFUND = {
  altered:
    'the book asks for the refund of a sale that the bridge did not write so: tell your auditor, and look at the deposit',
  bought:
    "the book asks for a refund, and the bridge has signed this cover's purchase: refund nothing, and tell your auditor",
}

async function followRefund(deps: MoneyDeps, sale: Sale): Promise<Change> {
  const { provider, clock } = deps
  const report = await checkRefunds(deps, sale)
  const confirmed = (change: Change) => confirm(deps, sale, report, change)
  const cause = refundCause(sale)
  if (report.status === 'completed') {
    if (report.amount !== sale.paidAmount)
      return confirmed({ state: 'unclear', reason: `the refund was ${moneyText(report.amount, sale.currency)}` })
    const receipt = sale.policy && { refundReceipt: report.receipt ?? '' }
    return sale.state === 'refunded' ? keep(deps, sale) : confirmed({ state: 'refunded', reason: cause, ...receipt })
  }
  if (sale.state === 'refunded') return confirmed({ state: 'refunding', reason: cause })
  if (report.status === 'pending') return keep(deps, sale)

  const verdict = deps.calls && deps.seals?.claimRefund(sale, deps.calls)
  if (verdict === 'buying') return keep(deps, sale)
  if (verdict === 'altered' || verdict === 'bought') return { state: 'unclear', reason: NO_REFUND[verdict], cause: '' }
  const failure =
    report.status === 'failed'
      ? report.reason
      : await provider.requestRefund({ sale: sale.id, attempt: sale.failedRefunds, amount: sale.paidAmount })
  if (failure === null) return keep(deps, sale)
  const reason = noteProblem(sale, failure)
  // After a refund of ours that seemed to fail, that one has probably completed, and the provider will say so.
  const isRefundedByOthers = explainFailure(failure).cause === 'already-refunded' && sale.failedRefunds === 0
  if (isRefundedByOthers || clock.nowMs() - sale.sinceMs > WATCH_MS) return confirmed({ state: 'unclear', reason })
  // The provider forgets a rejected refund, and remembers a failed one: only that needs a new ID.
  if (report.status !== 'failed') return { ...keep(deps, sale), reason }
  return confirmed({ failedRefunds: sale.failedRefunds + 1, reason, dueMs: nextCheck(deps, sale) })
}

/** After the clock was set back, no sale waits for the wrong time. */
export function correctSaleTimes({ store, clock, config }: MoneyDeps): void {
  const nowMs = clock.nowMs()
  const latestMs = nowMs + Math.max(MAX_PAUSE_MS, config.buyMs, config.confirmMs)
  store.atomically(() => {
    for (const sale of findSales(store, 'dueMs IS NOT NULL AND (sinceMs > ? OR dueMs > ?)', nowMs, latestMs)) {
      const dueMs = nowMs + (sale.state === 'buying' ? config.buyMs : config.confirmMs)
      changeSale(store, sale, { sinceMs: Math.min(sale.sinceMs, nowMs), dueMs }, nowMs)
    }
  })
}
