import { scaleDecimal } from '@nexus/kit/decimal'
import { NexusError } from '@nexus/kit/errors'
import {
  type Ask,
  CONFIRMED_AFTER_MS,
  type Counterpart,
  currencyDecimals,
  failureCodeIn,
  fileIdOf,
  firstReportAt,
  isDone,
  type Memory,
  memoryNotes,
  NO_HISTORY,
  type Outcome,
  statusReport,
} from '@nexus/payments/provider'
import { jsonOf } from '@nexus/runtime/http/transport'
import type { PawapaySettings } from './client.ts'
import { type Row, rowsOf, wallets } from './messages.ts'
import { createAccountCheck } from './own-account.ts'
import { findPayout, forEachRow, requestPayout } from './payouts.ts'
import { findWallet, type PhoneCompany, readActiveConf, WALLET_PROBLEMS } from './phone-companies.ts'
import { type Attempts, loadProgress, type Progress, saveProgress } from './progress.ts'
import { isSentElsewhere } from './sent-elsewhere.ts'

const ENDS: Readonly<Record<string, Outcome['end']>> = { COMPLETED: 'paid', FAILED: 'refused', REJECTED: 'refused' }
/** How often pawaPay is asked for the payments of a file. */
const PAUSE_MS = 60_000
/** How often a payout without a clear answer is tried at once. */
const TURNS = 3
/** A payout on which pawaPay fails so often is given up. */
const MAX_ERRORS = 6
const MAX_LAG_MS = 5 * 60_000

/** INV-PAY-12 compares this time with that of the import. */
const inOurTime = (created: string, lagMs = 0): string =>
  lagMs > 0 && Date.parse(created) > 0 ? new Date(Date.parse(created) + lagMs).toISOString() : created

/**
 * Pays through the Merchant API of pawaPay, version 2. We ask for the results, and take no calls from outside.
 *
 * INV-PAY-10: a payment has one payout ID for ever, and pawaPay ignores a repeat of a payout that it accepted. It does not remember one that it rejected.
 * So a payout is reported as rejected only after that is in the notes, and once no earlier request for it can still arrive.
 */
export function pawaPay(
  ask: Ask,
  { country, companyName }: PawapaySettings,
  clock: () => number = Date.now,
  { notes, history, isPaid, reportFiles, reportClock = clock }: Memory = { notes: memoryNotes(), history: NO_HISTORY },
): Counterpart {
  // Only a member of the committee needs the proof, and it has a folder. In a ledger, the payment's ID would outlast its erasure.
  const account = createAccountCheck(ask, reportFiles ? notes : memoryNotes(), companyName)
  const paid = new Map<string, Outcome>()
  const askedAt = new Map<string, number>()
  const isPast = (at: number) => clock() - at >= CONFIRMED_AFTER_MS
  const mayStillArrive = (attempts: Attempts | undefined) =>
    attempts?.doubtAt !== undefined && !isPast(attempts.doubtAt)

  let known: { at: number; companies: PhoneCompany[] } | undefined
  const companies = async () => {
    if (!known || isPast(known.at)) known = { at: clock(), companies: (await readActiveConf(ask, 'PAYOUT')).companies }
    return known.companies
  }

  /** @returns the failure code if the payout is rejected, null if pawaPay has it, or undefined if it must wait */
  async function pay(row: Row, attempts: Attempts, progress: Progress): Promise<string | null | undefined> {
    attempts.isWaiting = undefined
    // A payout can complete after it failed. This is the last moment to find out.
    for (const earlier of history.replacedBy(row.paymentid)) {
      const payout = await findPayout(ask, earlier)
      const end = payout ? (ENDS[payout.status] ?? 'open') : 'refused'
      if (end === 'paid' && !history.isDecidedUnpaid(earlier)) return 'EARLIER_PAYOUT_STANDS'
      if (end === 'open') attempts.isWaiting = true
    }
    if (attempts.isWaiting) return undefined
    const wallet = await findWallet(ask, companies, row)
    if (typeof wallet === 'string') return wallet
    const sentAt = clock()
    const noteLag = (createdMs: number) => {
      if (sentAt - createdMs > MAX_LAG_MS) progress.lagMs ??= sentAt - createdMs
    }
    return requestPayout(ask, row, wallet, noteLag).catch(error => {
      if (!(error instanceof NexusError) || error.code !== 'provider-denies') attempts.doubtAt = clock()
      throw error
    })
  }

  /** Sends those of the rows that pawaPay has neither accepted nor rejected. */
  async function payOpen(file: string, progress: Progress, rows: readonly Row[]) {
    const open = rows.flatMap(row => {
      const attempts = progress.open[row.paymentid]
      return attempts && attempts.rejected === undefined && !history.isClosed(row.paymentid) ? [{ row, attempts }] : []
    })
    if (open.length === 0 || progress.isSentElsewhere) return { failed: [], stop: undefined }
    for (const { attempts } of open) attempts.isSending = true
    await saveProgress(notes, file, progress)
    const round = await forEachRow(open, async ({ row, attempts }) => {
      const code = await pay(row, attempts, progress)
      if (code === null) delete progress.open[row.paymentid]
      else attempts.rejected = code
    })
    for (const { row, error } of round.failed)
      if (error.code === 'bank-unclear' && error.details['failureCode'] !== undefined)
        row.attempts.errors = (row.attempts.errors ?? 0) + 1
    for (const { attempts } of open) attempts.isSending = undefined
    await saveProgress(notes, file, progress)
    return round
  }

  /** What it means that pawaPay does not know a payout. Its manual says: after 15 minutes, that the payout never reached it. */
  function outcomeOfMissing({ paymentid: id, amount }: Row, progress: Progress | undefined, isOld: boolean): Outcome {
    const attempts = progress?.open[id]
    const open = (status: string): Outcome => ({ id, amount, status, end: 'open' })
    if (mayStillArrive(attempts)) return open('NOT_FOUND')
    const isGivenUp = (attempts?.errors ?? 0) >= MAX_ERRORS && progress?.givenAt !== undefined
    if (attempts && isGivenUp) attempts.rejected ??= 'NOT_FOUND'
    const before = history.refusalOf(id)
    const reason =
      attempts?.rejected ??
      (before === undefined ? undefined : (failureCodeIn(before) ?? 'NOT_FOUND')) ??
      (!progress && isOld ? 'NOT_FOUND' : undefined)
    if (reason !== undefined) return { id, amount, status: 'REJECTED', reason, end: 'refused' }
    if (!progress) return open('NOT_FOUND')
    if (attempts && progress.isSentElsewhere) return open('SENT_ELSEWHERE')
    if (attempts?.isWaiting) return open('WAITING')
    return open(attempts ? 'NOT_SENT' : 'MISSING')
  }

  async function outcomesOf(file: string, rows: readonly Row[], isOld: boolean): Promise<Outcome[]> {
    const progress = await loadProgress(notes, file, clock())
    const noted = JSON.stringify(progress)
    const outcomes: Outcome[] = []
    const missing: Row[] = []
    const { failed, stop } = await forEachRow(rows, async row => {
      const id = row.paymentid
      const before = paid.get(id)
      if (before) return void outcomes.push(before)
      const payout = await account.findPayout(id)
      // We never saw this payout accepted, so a failure does not show that a request on its way would be ignored.
      const isEarly = ENDS[payout?.status ?? ''] === 'refused' && mayStillArrive(progress?.open[id])
      if (!payout || isEarly) return void missing.push(row)
      const outcome: Outcome = {
        id,
        amount: payout.amount,
        status: payout.status,
        end: ENDS[payout.status] ?? 'open',
        reason: payout.failureReason?.failureCode ?? '',
        receipt: payout.providerTransactionId ?? '',
        date: payout.created.slice(0, 10),
        created: inOurTime(payout.created, progress?.lagMs),
      }
      if (outcome.end === 'paid') paid.set(id, outcome)
      if (progress) delete progress.open[id]
      outcomes.push(outcome)
    })
    if (stop) throw stop
    if (failed[0] && failed.length === rows.length) throw failed[0].error
    for (const { row } of failed)
      outcomes.push({ id: row.paymentid, amount: row.amount, status: 'NO_ANSWER', end: 'open' })
    for (const row of missing) outcomes.push(outcomeOfMissing(row, progress, isOld))
    if (!progress) return outcomes
    if (JSON.stringify(progress) !== noted) await saveProgress(notes, file, progress)
    const { givenAt } = progress
    if (givenAt === undefined) return outcomes // `give` goes on with them
    const isWorthTrying = ({ paymentid }: Row) => (progress.open[paymentid]?.errors ?? 0) < MAX_ERRORS
    await payOpen(file, progress, missing.filter(isWorthTrying))
    return outcomes
  }

  return {
    knows: async payment => (await account.findPayout(payment)) !== null,
    findAccountDoubt: account.findAccountDoubt,
    async problemOf({ to, bank }) {
      const found = await findWallet(ask, companies, { phone: to.replace('+', ''), network: bank })
      return typeof found === 'string' ? WALLET_PROBLEMS[found] : null
    },
    async balance() {
      const answer = await ask('GET', '/v2/wallet-balances')
      const read = wallets.safeParse(jsonOf(answer))
      if (answer.status !== 200 || !read.success) return null
      const [own, ...others] = read.data.balances.filter(one => country === undefined || one.country === country)
      return own && others.length === 0
        ? { units: scaleDecimal(own.balance, currencyDecimals(own.currency)), currency: own.currency }
        : null
    },
    async give(_, bytes) {
      const rows = rowsOf(bytes)
      if (!rows) return 'this is no file of the template pawapay'
      const file = fileIdOf(bytes)
      const progress: Progress = (await loadProgress(notes, file, clock())) ?? {
        open: Object.fromEntries(rows.map(({ paymentid }) => [paymentid, {}])),
        isNew: true,
      }
      if (progress.givenAt !== undefined) return null // `answers` goes on with what is left
      await saveProgress(notes, file, progress)
      const isNew = progress.isNew === true
      const unsent = rows.map(({ paymentid }) => paymentid).filter(id => isNew || progress.open[id])
      progress.isSentElsewhere ||= await isSentElsewhere(
        ask,
        history,
        unsent.filter(id => !history.isClosed(id)),
        isNew,
      )
      progress.isNew = undefined
      for (let turn = 1; turn <= TURNS; turn++) {
        const { failed, stop } = await payOpen(file, progress, rows)
        if (stop) throw stop
        // A few payouts on which pawaPay fails again and again must not hold up the results of the others.
        const left = failed.filter(({ row }) => (row.attempts.errors ?? 0) < MAX_ERRORS)
        if (left[0] && turn === TURNS && left.length * 2 >= rows.length) throw left[0].error
        if (left.length === 0) break
      }
      await saveProgress(notes, file, { ...progress, givenAt: clock() })
      return null
    },
    async *answers(reports, taken) {
      let unanswered: NexusError | undefined
      for (const bytes of taken()) {
        const file = fileIdOf(bytes)
        const now = reportClock()
        if (isDone(file, reports) || now - (askedAt.get(file) ?? 0) < PAUSE_MS) continue
        const rows = rowsOf(bytes)?.filter(({ paymentid }) => !isPaid?.(paymentid))
        if (!rows?.length) continue
        const isOld = now - (firstReportAt(file, reports) ?? now) >= CONFIRMED_AFTER_MS
        const outcomes = await outcomesOf(file, rows, isOld).catch(error => {
          if (!(error instanceof NexusError)) throw error
          unanswered ??= error
        })
        if (!outcomes) continue
        askedAt.set(file, now)
        const report = statusReport(file, outcomes, reports, now)
        if (report) yield report
      }
      if (unanswered) throw unanswered
    },
  }
}
