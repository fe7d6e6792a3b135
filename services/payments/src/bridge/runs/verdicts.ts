/** Has the committee confirm the paid and the given-back lines of each run, and applies its verdicts in order. */
import { isFinal } from '@nexus/chain/states'
import type { LineState } from '@nexus/cover/runs/formats'
import { isMarked } from '@nexus/cover/runs/rule'
import { changesTotals, laterState } from '@nexus/cover/runs/verdict'
import type { Store } from '@nexus/runtime/database/sqlite'
import { encodeFunctionData, type Hex } from 'viem'
import { feedOf, linePaymentId } from '../../formats/orders/order.ts'
import { listPaidDecisions } from '../../payouts/payout-decisions.ts'
import { holdOrders, readHolds, releaseOrders } from '../../store/holds.ts'
import { readCommittee } from '../../store/onchain/read-committee.ts'
import { encodeAnchor, findDenied, postToMembers } from '../committee.ts'
import { sendDecisions } from '../payees/member-decisions.ts'
import type { RunDeps } from './deps.ts'
import type { FollowedRun } from './events.ts'
import { createGathering } from './gather.ts'
import { mergePending, readPending } from './pending.ts'
import {
  answerCall,
  compareWithApplied,
  describeProblems,
  draftVerdict,
  findingAt,
  listFound,
  requestedMessage,
  reviewMs,
  sealVerdict,
  type VerdictPack,
  verdictReplySchema,
} from './protocol.ts'
import { createRests } from './rests.ts'
import { returnKey } from './settle.ts'
import type { Tally } from './tally.ts'

/** `asking` → `anchored` → `done`, once it or a later verdict is applied. It is `dropped` if it cannot be anchored, or a ruling voids it. */
type PackState = 'asking' | 'anchored' | 'done' | 'dropped'

interface Pending {
  aepId: Hex
  pack: VerdictPack
  state: PackState
}

/** After a failure. The members check each line again, so a large pack rests longer. */
const REST_MS_PER_LINE = 2
/** After a pack that the registry did not take. */
const REST_POLLS = 30

export const findVerdictPack = (own: Store, aepId: Hex): VerdictPack | undefined => {
  const row = own.get<{ pack: string }>('SELECT pack FROM run_packs WHERE aep_id = ?', aepId)
  return row && JSON.parse(row.pack)
}

const listHaving = ({ findings }: VerdictPack, state: LineState, numbers: Iterable<number>): number[] =>
  [...numbers].filter(number => findingAt(findings, number) === state)

export function createVerdicts(deps: RunDeps) {
  const { own, store, runs, registry, config, transport, submit, isCalled, clock, log } = deps
  const { chainId, timeoutMs } = config.chain
  const isGathered = createGathering(deps)
  const rests = createRests(deps)
  const restsUntilMs = new Map<Hex, number>()
  /** Tallies whose paid and given-back lines are all before the committee. */
  let covered = new WeakSet<Tally>()
  let pending: Pending[] = own
    .all<{ aep_id: Hex; pack: string; state: PackState }>(
      "SELECT * FROM run_packs WHERE state IN ('asking', 'anchored') ORDER BY sequence",
    )
    .map(row => ({ aepId: row.aep_id, pack: JSON.parse(row.pack), state: row.state }))

  function move(one: Pending, state: PackState): void {
    if (state === 'dropped' && one.state === 'anchored')
      store.run(
        "UPDATE fiat_orders SET aep_id = NULL WHERE run_id = ? AND state = 'sent' AND aep_id = ?",
        one.pack.runId,
        one.aepId,
      )
    own.atomically(() => {
      // Only the number of the last one matters.
      own.run("DELETE FROM run_packs WHERE state = 'dropped' AND sequence < ?", one.pack.sequence)
      own.run('UPDATE run_packs SET state = ? WHERE aep_id = ?', state, one.aepId)
    })
    one.state = state
    if (state === 'anchored') return
    pending = pending.filter(other => other !== one)
    covered = new WeakSet()
  }

  const listOrderIds = (runId: Hex, lines: ReadonlySet<number>): Hex[] =>
    store
      .all<{ order_id: Hex; line: number }>(
        "SELECT order_id, line FROM fiat_orders WHERE run_id = ? AND state = 'sent'",
        runId,
      )
      .flatMap(({ order_id, line }) => (lines.has(line) ? order_id : []))

  function markAnchored(one: Pending): void {
    const orderIds = listOrderIds(one.pack.runId, new Set(listHaving(one.pack, 'paid', listFound(one.pack))))
    store.atomically(() => {
      releaseOrders(store, orderIds)
      for (const orderId of orderIds)
        store.run('UPDATE fiat_orders SET aep_id = ? WHERE order_id = ? AND aep_id IS NULL', one.aepId, orderId)
    })
    move(one, 'anchored')
  }

  /** Members build a verdict only on the same returns as the bridge. */
  const isChanging = (record: FollowedRun): boolean =>
    isCalled(returnKey(record)) || runs.find(record.runId)?.steps.length !== record.steps.length

  /** A pack that fails is dropped, so that it holds up no other run. Its lines wait apart. */
  async function anchor(one: Pending, record: FollowedRun): Promise<void> {
    const { aepId, pack } = one
    const found = listFound(pack)
    const { members } = config
    const committee = await readCommittee(deps.chain.client, config.chain.registry)
    await sendDecisions(
      transport,
      members,
      listPaidDecisions(store, listOrderIds(pack.runId, new Set(found))),
      timeoutMs,
    )
    const patience = {
      transport,
      members,
      timeoutMs: Math.max(timeoutMs, reviewMs(pack)),
    }
    const signature = await deps.account.signTypedData(requestedMessage(aepId))
    const replies = await postToMembers(patience, 'verdicts', { ...pack, signature }, verdictReplySchema)
    const { data, signatures } = await encodeAnchor(
      config.chain,
      committee,
      sealVerdict(pack).reportOf(committee.version),
      replies,
    )
    if (data) return submit({ key: `anchor:${aepId}`, to: config.chain.registry, data })
    if (isChanging(record)) return move(one, 'dropped')
    log.info(
      { run: pack.runId, signatures, quorum: committee.quorum },
      `too few members confirm the verdict${describeProblems(replies)}`,
    )
    const denied = findDenied(
      found,
      replies.filter(reply => 'unconfirmed' in reply),
      committee.quorum - signatures,
    )
    const held = new Set(listHaving(pack, 'paid', denied ?? found))
    rests.add(record, listHaving(pack, 'returned', denied ?? found))
    holdOrders(store, listOrderIds(pack.runId, held), denied ? 'denied' : 'silent', clock.nowMs())
    restsUntilMs.set(pack.runId, clock.nowMs() + (denied?.size ?? found.length) * REST_MS_PER_LINE)
    move(one, 'dropped')
  }

  /** @returns whether the run's later packs must wait for this one */
  async function advance(one: Pending, { run, steps }: FollowedRun): Promise<boolean> {
    const { aepId, pack } = one
    if (steps.some(step => step.kind === 'verdict' && step.aepId === aepId)) {
      move(one, 'done')
      return false
    }
    if (isCalled(`verdict:${aepId}`)) return false
    const state = await registry.stateOf(aepId)
    if (state === 'void') log.error({ aepId }, 'a ruling voided a verdict on our run: look what was wrong')
    if (state === 'void' || (state === 'none' && !isCalled(`anchor:${aepId}`))) {
      restsUntilMs.set(pack.runId, clock.nowMs() + REST_POLLS * config.chain.pollMs)
      move(one, 'dropped')
      return false
    }
    if (state !== 'none' && one.state === 'asking') markAnchored(one)
    if (!isFinal(state)) return true
    const order = compareWithApplied(pack, await runs.readProgress(pack.runId))
    if (order < 0) move(one, 'done')
    if (order > 0)
      submit({ key: `verdict:${aepId}`, to: runs.address, data: encodeFunctionData(answerCall(run, pack)) })
    return false
  }

  /** The lines of the next verdict: those that are not held, or else those whose hold is over, with all that earlier packs have. */
  function chooseLines(record: FollowedRun, tally: Tally, earlier: readonly Pending[]): number[] | undefined {
    const last = earlier.at(-1)?.pack.findings ?? ''
    const isProposed = (number: number) => findingAt(last, number) === 'paid'
    const { paid, returned } = tally.assets
    const isOff = changesTotals(record, { paidAssets: paid, returnedAssets: returned })
    if (isOff && earlier.length + tally.claimed.length === 0) return [] // it only corrects the contract's totals
    if (tally.paid.every(isProposed)) {
      if (tally.claimed.every(number => findingAt(last, number) === 'returned')) covered.add(tally)
      return undefined
    }
    const holds = readHolds(store, clock.nowMs())
    const held = new Map(
      store
        .all<{ order_id: Hex; line: number }>(
          'SELECT order_id, line FROM fiat_orders WHERE order_id IN (SELECT order_id FROM held_orders) AND run_id = ?',
          record.runId,
        )
        .map(({ order_id, line }) => [line, holds.get(order_id)]),
    )
    const having = (hold: 'due' | undefined) =>
      tally.paid.filter(number => !isProposed(number) && held.get(number) === hold)
    const further = [having(undefined), having('due')].find(({ length }) => length > 0)
    return further?.concat(tally.paid.filter(number => isProposed(number) && held.get(number) !== 'paused'))
  }

  /** The given-back lines that members can find unpaid by now: those that the provider has refused, and from `sendBy` the unsent ones. */
  function chooseReturns(record: FollowedRun, { claimed }: Tally, earlier: readonly Pending[]): Set<number> {
    const last = earlier.at(-1)?.pack.findings ?? ''
    const resting = rests.listResting(record)
    const isPastSendBy = deps.nowSeconds() >= record.run.sendBy
    return new Set(
      claimed.filter(number => {
        if (findingAt(last, number) === 'returned' || resting.has(number)) return false
        const { kind } = deps.rail.ask(linePaymentId(record.runId, number))
        return kind === 'refused' || (kind === 'unknown' && isPastSendBy)
      }),
    )
  }

  async function propose(record: FollowedRun, tally: Tally): Promise<void> {
    const { runId, steps } = record
    // The feed takes its packs in the order of their numbers.
    if (covered.has(tally) || pending.some(({ state }) => state === 'asking')) return
    if (isChanging(record) || clock.nowMs() < (restsUntilMs.get(runId) ?? 0)) return
    const earlier = pending.filter(({ pack }) => pack.runId === runId)
    const lines = chooseLines(record, tally, earlier)
    // Apart from new payments, so that a return which the members cannot see yet never fails their confirmation.
    const returns = lines ? new Set<number>() : chooseReturns(record, tally, earlier)
    const count = earlier.length + steps.filter(({ kind }) => kind === 'verdict').length
    const isWhole = tally.unanswered === 0 && (!lines || lines.length === tally.paid.length)
    if ((!lines && returns.size === 0) || !(isWhole || isGathered(`verdict ${runId}`, count))) return
    const last = own.get<{ last: number | null }>('SELECT max(sequence) AS last FROM run_packs')?.last ?? 0
    const feedId = feedOf(chainId, runs.address, record.run.provider)
    const lastSequence = Math.max(last, await registry.latestSequence(feedId))
    if (isMarked(record.run)) await registry.sync()
    if (isChanging(record)) return
    const view = runs.view()
    const pendingOf = mergePending((await readPending(view, record, registry)).pending)
    const paid = new Set(lines)
    const findingOf = (number: number) =>
      returns.has(number) ? 'returned' : laterState(pendingOf(number), paid.has(number) ? 'paid' : 'open')
    const pack = await draftVerdict(view, record, { findingOf, nowSeconds: deps.nowSeconds(), lastSequence })
    const one: Pending = { aepId: sealVerdict(pack).aepId, pack, state: 'asking' }
    own.run(
      "INSERT INTO run_packs (aep_id, sequence, pack, state) VALUES (?, ?, ?, 'asking')",
      one.aepId,
      pack.sequence,
      JSON.stringify(pack),
    )
    pending.push(one)
    await anchor(one, record)
  }

  return {
    propose,
    /** Whether all paid lines of a run are in a verdict on chain. */
    isAnchored({ runId }: FollowedRun, { paid }: Tally): boolean {
      const last = pending.findLast(({ pack }) => pack.runId === runId)
      return last?.state !== 'asking' && paid.every(number => findingAt(last?.pack.findings ?? '', number) === 'paid')
    },
    /** Follows a run's packs. */
    async follow(record: FollowedRun): Promise<void> {
      let isBlocked = false
      for (const one of pending.filter(({ pack }) => pack.runId === record.runId))
        if (!isBlocked || one.state === 'asking') isBlocked = await advance(one, record)
    },
  }
}
