/** A bridge's work on PayoutRuns. Its loops wake after each look at the chain, and make no request for a finished run. */

import { claimedAssets } from '@nexus/cover/runs/rule'
import type { Head } from '@nexus/runtime/chain/chain'
import type { Agenda } from '@nexus/runtime/service/agenda'
import type { Frame } from '@nexus/runtime/service/frame'
import type { Metrics } from '@nexus/runtime/service/metrics'
import type { Hex } from 'viem'
import { linePaymentId } from '../../formats/orders/order.ts'
import { openBridgeLists } from '../../payouts/list-store/client.ts'
import { heardOf } from '../../store/heard.ts'
import { isFormerAccount } from '../../store/onchain/former-accounts.ts'
import { verdictOf } from '../../store/verdict.ts'
import type { Admission, WaitCause } from '../admission.ts'
import type { Shortfall } from '../bonds.ts'
import type { Parts } from '../parts.ts'
import { sparingly } from '../sparingly.ts'
import { createAttempts, reportRuns } from './attempts.ts'
import type { RunDeps } from './deps.ts'
import { createDispatch, type Dispatch } from './dispatch.ts'
import { type FollowedRun, followRuns, isFinished } from './events.ts'
import { projectRun } from './project.ts'
import { createSettlement, listRefused } from './settle.ts'
import { createTaker } from './take.ts'
import { createTallies, type Tally } from './tally.ts'
import { createVerdicts } from './verdicts.ts'

interface Options {
  payoutRuns: Hex
  admission: Admission
  metrics: Metrics
  stir(): void
}

/** A look at the chain can be late, while the provider takes a large file. */
const IDLE_MS = 300_000
const NONE: ReadonlySet<number> = new Set()

export function serveRuns(
  { repeat }: Pick<Frame, 'repeat'>,
  parts: Parts,
  { payoutRuns, admission, metrics, stir }: Options,
) {
  const { config, own, store, chain, account, provider, transport, sender } = parts
  const lists = openBridgeLists(config, { account, transport, client: chain.client })
  const runs = followRuns(chain, own, { payoutRuns, fromBlock: config.chain.fromBlock, lists })
  let seen: { head: Head; finalBlock: bigint } | undefined
  const deps: RunDeps = {
    ...parts,
    runs,
    lists,
    admission,
    stir,
    nowSeconds: () => seen?.head.timestamp ?? 0,
    isCalled: key => parts.isUnderWay(key) || sender.get(key)?.success === true,
    submit(call) {
      if (!sender.get(call.key)) stir()
      parts.submit(call)
    },
  }
  const taker = createTaker(deps)
  const settlement = createSettlement(deps)
  const verdicts = createVerdicts(deps)
  const readTally = createTallies(deps)
  const readRefused = sparingly(() => listRefused(deps))
  const [paying, confirming] = [createAttempts(deps), createAttempts(deps)]
  const dispatches = new Map<Hex, Dispatch>()
  /** Of the runs that may need a verdict, once the book shows their last event. */
  const tallies = new WeakMap<FollowedRun, Tally>()
  const gauge = metrics.gauge('runs', 'Payout runs by state.', ['state'])
  let shortfalls: Shortfall[] = []

  const listRuns = () => runs.list(provider, ...(config.formerAccounts ?? []))
  const isFormer = ({ run }: FollowedRun) => isFormerAccount(config, run.provider)

  /** Only a run's provider can take it or return its lines. */
  function describeStranded(record: FollowedRun, refused: readonly number[] = []): string[] {
    const { runId, state } = record
    const count = refused.length + (tallies.get(record)?.unanswered ?? 0)
    const about = `the run ${runId} names a revoked key`
    if (state === 'open')
      return [`${about}: after its last day for sending, run \`nexus fiat recover\` and order again`]
    return count > 0
      ? [
          `${about}, and ${count} of its lines are not paid: return those that the provider has refused or never got with \`nexus fiat unpaid\``,
        ]
      : []
  }

  /** @returns whether it has more to do at once */
  async function pay(record: FollowedRun, refused: readonly number[]): Promise<boolean> {
    const { runId } = record
    await projectRun(store, runs.view, record)
    if (isFinished(record)) {
      dispatches.delete(runId)
      if (claimedAssets(record) > 0n) tallies.set(record, await readTally(record))
      if (refused.length > 0) await settlement.giveBack(record, await readTally(record), NONE, refused)
      return false
    }
    const tally = await readTally(record)
    settlement.report(record, tally)
    const dispatch = dispatches.get(runId) ?? createDispatch(deps, taker.verify)
    dispatches.set(runId, dispatch)
    tallies.set(record, tally)
    if (await dispatch.step(record, tally)) return true
    await settlement.giveBack(record, tally, dispatch.refused, refused)
    if (refused.length === 0) await settlement.releaseBond(record)
    return false
  }

  /** Beside the payments: members of the committee can take their time. */
  const confirmLoop = repeat('verdicts', IDLE_MS, async () => {
    for (const record of listRuns())
      await confirming.attempt(record, async () => {
        await verdicts.follow(record)
        const tally = tallies.get(record)
        if (tally) await verdicts.propose(record, tally)
      })
    return undefined
  })

  const payLoop = repeat('runs', IDLE_MS, async () => {
    if (!seen) return undefined
    if (await runs.sync(seen.finalBlock)) stir()
    const records = listRuns()
    const refused = readRefused()
    const wanted: FollowedRun[] = []
    let hasMore = false
    for (const record of records)
      await paying.attempt(record, async () => {
        if (record.state !== 'open') hasMore = (await pay(record, refused.get(record.runId) ?? [])) || hasMore
        else if (!isFormer(record) && (await taker.isWanted(record))) wanted.push(record)
      })
    confirmLoop.wake()
    const stranded = records.filter(isFormer).flatMap(one => describeStranded(one, refused.get(one.runId)))
    reportRuns(deps, records, [...paying.listLasting(), ...confirming.listLasting(), ...stranded])
    gauge.reset()
    for (const record of records)
      gauge.inc({ state: record.state === 'taken' && isFinished(record) ? 'finished' : record.state })
    shortfalls = await taker.take(wanted)
    return hasMore ? 0 : undefined
  })

  const describeUnconfirmed = ({ runId }: FollowedRun) => `the committee has not confirmed the run ${runId}`

  /** When the provider can repeat its refusals of a run's lines, in unix seconds. Undefined unless the run waits only for that. */
  function findRefusalDeadline(record: FollowedRun): number | undefined {
    const tally = tallies.get(record)
    if (!tally || tally.unanswered > 0 || tally.openCount === tally.paid.length) return undefined
    const refused =
      listRefused(deps)
        .get(record.runId)
        ?.filter(line => tally.stateOf(line) === 'open') ?? []
    const isConfirmed = (line: number) => verdictOf(heardOf(store, linePaymentId(record.runId, line))) === 'unpaid'
    if (refused.some(isConfirmed)) return undefined // its return is due
    const atMs = parts.delivery.confirmsAt?.() ?? 0
    return atMs > parts.reportClock.nowMs() ? Math.ceil(atMs / 1_000) : undefined
  }

  /** After the last day for sending, only people or a deadline move what the provider has left. */
  function describePending(record: FollowedRun): string[] {
    const about = `the run ${record.runId}`
    const canSend = deps.nowSeconds() < record.run.sendBy
    if (record.state === 'open') return canSend ? [`${about} is not taken`] : []
    const tally = tallies.get(record)
    if (!tally) return [`${about} is not read`]
    const unpaid = tally.openCount - tally.paid.length
    if (findRefusalDeadline(record) !== undefined) return []
    if (unpaid > 0 && canSend) return [`${about} has lines that are neither paid nor returned (${unpaid})`]
    return verdicts.isAnchored(record, tally) ? [] : [describeUnconfirmed(record)]
  }

  return {
    async readAgenda(): Promise<Agenda> {
      await payLoop.runOnce()
      await confirmLoop.runOnce()
      const open = listRuns().filter(record => !isFinished(record) && !isFormer(record))
      const pending = open.flatMap(describePending)
      const hasOpenLines = (record: FollowedRun) => tallies.get(record)?.openCount !== 0 || claimedAssets(record) > 0n
      return {
        pending,
        unanchored: open.map(describeUnconfirmed).filter(work => pending.includes(work)),
        deadlines: [
          ...open.filter(hasOpenLines).flatMap(({ run }) => [run.sendBy, run.answerBy]),
          ...open.flatMap(record => findRefusalDeadline(record) ?? []),
        ],
      }
    },
    see(head: Head, finalBlock: bigint): void {
      seen = { head, finalBlock }
      payLoop.wake()
    },
    shortfalls: () => shortfalls,
    listWaiting: (): WaitCause[] =>
      [...dispatches.values()].flatMap(({ waiting }) => Array.from(waiting.values(), ({ cause }) => cause)),
  }
}
