/** INV-FIAT-13: each line of a taken run is handed over or returned unsent, and never both. One that waits holds up no other. */

import { setImmediate } from 'node:timers/promises'
import { tryAgainError } from '@nexus/kit/errors'
import { headOf } from '@nexus/runtime/chain/chain'
import { errorFields } from '@nexus/runtime/service/log'
import { findRefusal, recordRefusal } from '../../policies/local-currency/account-orders.ts'
import { isFormerAccount } from '../../store/onchain/former-accounts.ts'
import { repairLine } from '../../store/orders.ts'
import { type Admitted, admitOrder, checkTerms, type WaitCause } from '../admission.ts'
import { handOver } from '../hand-over.ts'
import { readOtherChoices, recordChoices } from '../journal/runs.ts'
import { pinPaymentIds } from '../payees/genuine-orders.ts'
import { type Choice, findChoice, keepChoices } from './choices.ts'
import type { RunDeps } from './deps.ts'
import type { FollowedRun } from './events.ts'
import { type LineOrder, pageLines, toLineOrder } from './lines.ts'
import type { Tally } from './tally.ts'

const PAGE_LINES = 2_048
/** The more lines wait, the longer each rests between two checks. */
const REST_MS_PER_LINE = 20
const MAX_REST_MS = 600_000
/** Later than any finality. */
const MAX_BEHIND_SECONDS = 3_600

type DueLine = LineOrder & { sentAt: string | null }
/** `hold`: it may have left already, so the provider is only asked about it. */
type Fate = Choice | 'hold'

/** The lines of one run. @param verify says why no line of the run may be paid */
export function createDispatch(deps: RunDeps, verify: (record: FollowedRun) => Promise<string | null>) {
  const { own, store, vault, rail, witness, runs, clock, log } = deps
  const waiting = new Map<number, { cause: WaitCause; atMs: number }>()
  /** Returned unsent, or about to be. */
  const refused = new Set<number>()
  let behindSince: number | undefined

  function listDue({ runId, run }: FollowedRun, { stateOf }: Tally) {
    const restMs = deps.nowSeconds() >= run.sendBy ? 0 : Math.min(MAX_REST_MS, waiting.size * REST_MS_PER_LINE)
    for (const lines of [waiting, refused])
      for (const number of lines.keys()) if (stateOf(number) === 'returned') lines.delete(number)
    const checkedAtMs = (number: number) => waiting.get(number)?.atMs ?? 0
    return store
      .all<{ line: number; sent_at: string | null }>(
        "SELECT line, sent_at FROM fiat_orders WHERE run_id = ? AND state IN ('sent', 'paid') AND is_handed = 0",
        runId,
      )
      .filter(({ line }) => Number.isInteger(line) && line >= 0 && line < run.count && stateOf(line) !== 'returned')
      .filter(({ line }) => !refused.has(line) && Math.abs(clock.nowMs() - checkedAtMs(line)) >= restMs)
      .sort((a, b) => checkedAtMs(a.line) - checkedAtMs(b.line) || a.line - b.line)
  }

  /** The bridge's own store, the book and the journal can each be older than the others. Undefined if none of them knows the line. */
  function recallFate({ orderId, paymentId, order, sentAt }: DueLine, elsewhere: Choice | undefined): Fate | undefined {
    const choice = findChoice(own, paymentId)
    if (elsewhere === 'pay') return 'hold'
    if (choice === 'return') return 'return'
    // After a stop, the rail gets the same file again.
    if (choice === 'pay')
      return !elsewhere && vault.get(order.payee) && rail.ask(paymentId).kind === 'unknown' ? 'pay' : 'hold'
    if (sentAt !== null || witness?.has(paymentId)) return 'hold'
    return elsewhere ?? (findRefusal(store, orderId) === undefined ? undefined : 'return')
  }

  async function admit(known: DueLine): Promise<Admitted> {
    if (isFormerAccount(deps.config, known.order.provider)) return { kind: 'waits', cause: 'revoked' }
    await setImmediate() // the same process answers buyers
    try {
      return await admitOrder(deps.admission, known, deps.nowSeconds())
    } catch (error) {
      log.error({ order: known.orderId, ...errorFields(error) }, 'a line cannot be checked')
      return { kind: 'waits', cause: 'error' }
    }
  }

  /** @returns the time of the latest block, or undefined if that has a return which no final event shows yet */
  async function readPresent({ runId, returnedAssets }: FollowedRun): Promise<number | undefined> {
    const { timestamp } = await headOf(deps.chain)
    const isCurrent = (await runs.readProgress(runId)).returnedAssets === returnedAssets
    behindSince = isCurrent ? undefined : (behindSince ?? timestamp)
    if (timestamp - (behindSince ?? timestamp) > MAX_BEHIND_SECONDS) await runs.reread()
    return isCurrent ? timestamp : undefined
  }

  async function choose(record: FollowedRun, { stateOf }: Tally, due: readonly DueLine[]) {
    const elsewhere = readOtherChoices(store, record.runId)
    const recalled = new Map<DueLine, Fate>()
    const admitted = new Map<DueLine, Admitted>()
    for (const known of due) {
      const fate = stateOf(known.line.number) === 'paid' ? 'hold' : recallFate(known, elsewhere(known))
      if (fate) recalled.set(known, fate)
    }
    const unchecked = due.filter(known => !recalled.has(known))
    deps.guard?.anchorOrders(unchecked.map(({ order }) => order))
    for (const known of unchecked) admitted.set(known, await admit(known))
    const payable = due.filter(known => recalled.get(known) === 'pay' || admitted.get(known)?.kind === 'payable')
    if (payable.length === 0) return { recalled, admitted }
    const problem = await verify(record)
    if (problem !== null) throw tryAgainError('not-confirmed', problem, { runId: record.runId })
    const present = await readPresent(record)
    for (const known of payable) {
      if (present === undefined || (admitted.has(known) && checkTerms(rail, known.order, present) !== null)) {
        recalled.delete(known)
        admitted.set(known, { kind: 'waits', cause: 'final' })
      }
      // From `sendBy` on, the committee can find it unpaid.
      else if (present >= record.run.sendBy) recalled.set(known, 'hold')
    }
    return { recalled, admitted }
  }

  async function dispatchPage(record: FollowedRun, tally: Tally, numbers: readonly number[]): Promise<void> {
    const view = runs.view()
    const due: DueLine[] = []
    for await (const lines of pageLines(view, record, numbers))
      for (const known of lines.map(line => toLineOrder(view, record, line)))
        due.push({ ...known, sentAt: repairLine(store, known) })
    const { recalled: fates, admitted } = await choose(record, tally, due)
    const having = (fate: Fate) => due.filter(known => fates.get(known) === fate)
    store.atomically(() => {
      // Again: the checks took time, and another copy may run.
      const elsewhere = readOtherChoices(store, record.runId)
      for (const [known, result] of admitted) {
        if (result.kind === 'waits') waiting.set(known.line.number, { cause: result.cause, atMs: clock.nowMs() })
        else if (!elsewhere(known)) {
          fates.set(known, result.kind === 'payable' ? 'pay' : 'return')
          if (result.kind === 'refused') recordRefusal(store, known.orderId, result.problem)
        }
      }
      for (const choice of ['pay', 'return'] as const) recordChoices(store, having(choice), choice)
    })
    if (fates.size === 0) return
    for (const choice of ['pay', 'return'] as const)
      keepChoices(
        own,
        having(choice).map(({ paymentId }) => paymentId),
        choice,
      )
    for (const [{ line }, fate] of fates) {
      waiting.delete(line.number)
      if (fate === 'return') refused.add(line.number)
    }
    const [paid, held] = [having('pay'), having('hold')]
    // Again: the book can have changed during the checks.
    for (const known of [...paid, ...held]) repairLine(store, known)
    if (witness) pinPaymentIds(own, [...paid, ...held])
    await handOver(deps, [...held, ...paid], new Set(held))
    log.info(
      { run: record.runId, sent: paid.length, held: held.length, refused: having('return').length },
      'lines dispatched',
    )
    deps.stir()
  }

  return {
    refused,
    waiting,
    /** Deals with one page. @returns whether further lines have never been checked */
    async step(record: FollowedRun, tally: Tally): Promise<boolean> {
      const due = listDue(record, tally)
      // A file is written again only as a whole, so lines that left together stay together.
      const [together = []] = Map.groupBy(due, row => row.sent_at).values()
      const page = new Set(together.slice(0, PAGE_LINES).map(({ line }) => line))
      if (page.size > 0) await dispatchPage(record, tally, [...page])
      return due.some(({ line }) => !page.has(line) && !waiting.has(line))
    },
  }
}
export type Dispatch = ReturnType<typeof createDispatch>
