/** A member's side of protocol.ts. It takes nothing on the bridge's word. */
import { checkRun, type RunCheck } from '@nexus/cover/runs/check'
import type { ListStore } from '@nexus/cover/runs/list'
import { findUnreadVerdict, readStates } from '@nexus/cover/runs/states'
import { buildVerdict, changesTotals, verdictLeaf } from '@nexus/cover/runs/verdict'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Store } from '@nexus/runtime/sqlite'
import { type Hex, isAddressEqual, type LocalAccount, recoverTypedDataAddress } from 'viem'
import { feedOf, linePaymentId } from '../../formats/orders/order.ts'
import { isConfirmed, type Sight } from '../confirm.ts'
import type { FollowedRun, FollowedRuns } from './events.ts'
import { pageLines } from './lines.ts'
import { projectRun } from './project.ts'
import {
  type CheckReply,
  checkedMessage,
  findingAt,
  listFound,
  requestedMessage,
  sealVerdict,
  type VerdictPack,
  type VerdictReply,
  type VerdictRequest,
  verdictIn,
} from './protocol.ts'

export interface ReviewDeps {
  store: Store
  runs: FollowedRuns
  lists: ListStore
  account: Pick<LocalAccount, 'signTypedData'>
  /** By provider, in lower case. */
  sights: ReadonlyMap<string, Sight>
  /** The IDs of lines and runs that people at this institution found not to be paid. */
  readUnpaid(): ReadonlySet<string>
  applyDecision(orderId: Hex, payment: string): void
}

/** This member's endpoint can be behind the bridge's. */
const MAX_AHEAD_SECONDS = 600
const NOT_SEEN = 'this member does not see the run in a final block yet'
const OTHER_PROVIDER = 'this member does not check that provider'

/** A later verdict outdates those that await finality. If anybody could get one at will, no paid line would ever be confirmed. */
async function checkRequest(record: FollowedRun, request: VerdictRequest, provider: Hex): Promise<string | null> {
  const { findings, signature = '0x' } = request
  if (!findings.includes('1'))
    return findings.includes('2') || changesTotals(record, verdictIn(request)) ? null : 'the verdict says nothing new'
  const message = requestedMessage(sealVerdict(request).aepId)
  const signer = await recoverTypedDataAddress({ ...message, signature }).catch(() => undefined)
  return signer && isAddressEqual(signer, provider) ? null : "only the run's provider may ask to confirm a payment"
}

export function createReview({ store, runs, lists, account, sights, readUnpaid, applyDecision }: ReviewDeps) {
  const checks = new Map<Hex, RunCheck>()
  /** For each run, the number of its steps when a pack first named more. */
  const behind = new Map<Hex, { steps: number; sinceSeconds: number }>()

  async function recompute(record: FollowedRun): Promise<RunCheck> {
    if (checks.get(record.runId)?.kind === 'wrong' && (await runs.reread())) checks.clear()
    const check = checks.get(record.runId) ?? (await checkRun(runs.view(), record))
    if (check.kind !== 'unknown') checks.set(record.runId, check)
    return check
  }

  /** A bridge that stays ahead of this member has events that this member's endpoint lost. */
  async function noteBehind(runId: Hex, nowSeconds: number): Promise<void> {
    const steps = runs.find(runId)?.steps.length ?? -1
    const last = behind.get(runId)
    if (last?.steps !== steps) behind.set(runId, { steps, sinceSeconds: nowSeconds })
    else if (nowSeconds - last.sinceSeconds > MAX_AHEAD_SECONDS) {
      behind.clear()
      await runs.reread()
    }
  }

  /** All lines, because a file of answers that names an unknown payment is read again each time. */
  async function expectLines(view: RunsView, record: FollowedRun, { answers }: Sight): Promise<void> {
    const { runId, run } = record
    if (store.get('SELECT id FROM payments WHERE id = ?', linePaymentId(runId, run.count - 1))) return
    for await (const lines of pageLines(view, record))
      store.atomically(() => {
        for (const { number, amount } of lines) answers.expect({ id: linePaymentId(runId, number), amount })
      })
  }

  /** INV-FIAT-7 */
  async function findUnconfirmed(
    view: RunsView,
    record: FollowedRun,
    sight: Sight,
    pack: VerdictPack,
    nowSeconds: number,
  ): Promise<number[]> {
    const { runId, run } = record
    const { stateOf } = await readStates(view, runId)
    // Until `sendBy`, a bridge may still hand over a line that has waited.
    const unpaid = nowSeconds >= run.sendBy ? readUnpaid() : new Set()
    function isSeen(number: number, isRead: boolean): boolean {
      const payment = linePaymentId(runId, number)
      const row = isRead
        ? store.get<{ order_id: Hex }>('SELECT order_id FROM fiat_orders WHERE payment_id = ?', payment)
        : undefined
      if (row) applyDecision(row.order_id, payment)
      return isConfirmed({
        state: stateOf(number) === 'open' ? 'sent' : stateOf(number),
        isPaid: findingAt(pack.findings, number) === 'paid',
        answer: sight.answers.ask(payment),
        isFoundUnpaid: isRead && (unpaid.has(runId) || (row !== undefined && unpaid.has(row.order_id))),
      })
    }
    await expectLines(view, record, sight)
    const found = listFound(pack)
    const asked: { id: string; amount: bigint; currency: Hex }[] = []
    // A provider can pay after it has refused, so only what is known to be paid is not asked again.
    for await (const lines of pageLines(view, record, found))
      for (const { number, amount } of lines)
        if (findingAt(pack.findings, number) !== 'paid' || !isSeen(number, false))
          asked.push({ id: linePaymentId(runId, number), amount, currency: run.currency })
    await sight.fetch(asked)
    sight.answers.refresh()
    const unconfirmed: number[] = []
    for await (const lines of pageLines(view, record, found))
      for (const { number } of lines) if (!isSeen(number, true)) unconfirmed.push(number)
    return unconfirmed
  }

  return {
    async checkRun(runId: Hex, nowSeconds: number): Promise<CheckReply> {
      const record = runs.find(runId)
      if (!record) {
        await noteBehind(runId, nowSeconds)
        return { problem: NOT_SEEN }
      }
      if (!sights.has(record.run.provider.toLowerCase())) return { problem: OTHER_PROVIDER }
      const check = await recompute(record)
      return check.kind === 'right'
        ? { signature: await account.signTypedData(checkedMessage(runId)) }
        : { problem: check.reason }
    },

    /** Stores the verdict's list if the pack may be signed. @returns why it may not */
    async checkVerdict(pack: VerdictRequest, nowSeconds: number): Promise<VerdictReply | undefined> {
      const { runId, findings } = pack
      const record = runs.find(runId)
      if (record?.state !== 'taken' || record.steps.length !== pack.steps) {
        await noteBehind(runId, nowSeconds)
        return { problem: record ? "this member's final block shows the run in another state" : NOT_SEEN }
      }
      const { provider, count } = record.run
      const view = runs.view()
      const sight = sights.get(provider.toLowerCase())
      if (!sight || pack.feedId !== feedOf(view.chainId, view.payoutRuns, provider)) return { problem: OTHER_PROVIDER }
      if (findings.length !== count) return { problem: `the run has ${count} lines, not ${findings.length}` }
      if (pack.to > nowSeconds + MAX_AHEAD_SECONDS) return { problem: "the pack's window ends in the future" }
      const problem = await checkRequest(record, pack, sight.address)
      if (problem !== null) return { problem }
      const check = await recompute(record)
      if (check.kind === 'right') await projectRun(store, () => view, record)
      else if (findings.includes('1')) return { problem: check.reason }
      // An unpublished return costs only the provider. Without a verdict's list, its lines would lose their state.
      const { unread } = await readStates(view, runId)
      if (findUnreadVerdict(record.steps, unread))
        return { problem: 'this member cannot read the list of an earlier verdict' }
      const unconfirmed = await findUnconfirmed(view, record, sight, pack, nowSeconds)
      if (unconfirmed.length > 0) return { unconfirmed }
      const { verdict, list } = await buildVerdict(view, runId, number => findingAt(findings, number))
      if (verdictLeaf(runId, verdict) !== verdictLeaf(runId, verdictIn(pack)))
        return { problem: 'the verdict does not follow from its findings and the lists that this member has' }
      await lists.publish(list)
      return undefined
    },
  }
}
