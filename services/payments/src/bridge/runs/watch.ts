/** A member's own work on marked runs. It needs no bridge: it starts verdicts, applies them, and finds the false ones. */
import { randomInt } from 'node:crypto'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { isFinal } from '@nexus/chain/states'
import { abandonableAt } from '@nexus/cover/runs/late'
import { isMarked } from '@nexus/cover/runs/rule'
import { isReturnedWhole } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import { formatUtcSeconds } from '@nexus/kit/time'
import { createAlarmGroup } from '@nexus/runtime/alarm-group'
import { errorFields, type Log } from '@nexus/runtime/log'
import type { Configuration } from '@nexus/runtime/registry'
import type { Submit } from '@nexus/runtime/submit'
import type { Transport } from '@nexus/runtime/transport'
import { encodeFunctionData, type Hex, type LocalAccount } from 'viem'
import type { MemberConfig } from '../../formats/config/bridge.ts'
import { feedOf, linePaymentId } from '../../formats/orders/order.ts'
import { encodeAnchor, postToMembers } from '../committee.ts'
import type { Sight } from '../confirm.ts'
import type { FollowedRun } from './events.ts'
import { type Inquiry, refuteVerdict, type Survey, surveyRun } from './findings.ts'
import { observeLines } from './observe.ts'
import { listUnapplied, mergePending, type PendingVerdict, readPending } from './pending.ts'
import {
  answerCall,
  compareWithApplied,
  describeProblems,
  draftVerdict,
  requestedMessage,
  reviewMs,
  sealVerdict,
  type VerdictReply,
  type VerdictRequest,
  verdictReplySchema,
} from './protocol.ts'
import type { Review, ReviewDeps } from './review.ts'
import { listRefused } from './settle.ts'

export interface WatchDeps extends ReviewDeps {
  config: MemberConfig
  account: Pick<LocalAccount, 'address' | 'signTypedData'>
  review: Review
  transport: Transport
  submit: Submit
  log: Log
  /** @returns the chain's time */
  readChain(): Promise<number>
  /** Runs work between the member's requests, with which it shares the database and the provider's folder. */
  enqueue<T>(work: () => Promise<T>): Promise<T>
  /** This member's own reply. */
  signVerdict(request: VerdictRequest): Promise<VerdictReply>
}

/** Anchors of others that need a dispute, or a person's look. */
export interface Suspects {
  /** Why each is false. */
  refuted: Map<Hex, string>
  unread: Set<Hex>
}

interface Case extends Survey, Inquiry {
  record: FollowedRun
  pending: PendingVerdict[]
  /** The final verdicts that this member would apply. */
  applicable: PendingVerdict[]
}

/** Ten minutes with the default `pollMs`: a sixth of the shortest challenge window. */
export const turnMsOf = ({ turnMs, chain }: MemberConfig): number => turnMs ?? 300 * chain.pollMs

const RETRY_SEQUENCES = 600
const MAX_NAMED = 5

export function createWatch(deps: WatchDeps) {
  const { config, store, runs, registry, account, sights, review, transport, submit, enqueue, log } = deps
  const setAlarms = createAlarmGroup('lines-undecided')
  /** Runs that need nothing until an event, an anchor or a reversal. */
  const settled = new WeakSet<FollowedRun>()
  /** For each run with work, how many looks have found it undone. */
  const looks = new Map<Hex, number>()
  const failures = new Map<Hex, string>()

  /** The bridge has the first turn. The members follow one look apart, in an order that differs from run to run. */
  function takeTurn(runId: Hex, { operators }: Configuration): boolean {
    const count = looks.get(runId) ?? 0
    looks.set(runId, count + 1)
    const leader = operators[Number((BigInt(runId) + BigInt(count)) % BigInt(operators.length))]
    return count > 0 && leader === account.address.toLowerCase()
  }

  async function examine(
    { sight, ...subject }: { view: RunsView; record: FollowedRun; sight: Sight; nowSeconds: number },
    refused: readonly number[],
    suspects: Suspects,
  ): Promise<Case> {
    const { view, record } = subject
    const objection = await review.findObjection(view, record)
    const inquiry: Inquiry = { ...subject, observe: numbers => observeLines(deps, { view, record, sight }, numbers) }
    const { pending, unread } = await readPending(view, record, registry)
    for (const aepId of unread) suspects.unread.add(aepId)
    for (const one of pending.filter(({ aepId }) => !deps.hasSigned(aepId))) {
      const isWrong = objection?.kind === 'wrong' && one.pack.verdict.paidAssets !== '0'
      const reason = isWrong ? objection.reason : await refuteVerdict(inquiry, one)
      if (reason) suspects.refuted.set(one.aepId, `it is a verdict on the run ${record.runId}, and ${reason}`)
    }
    const survey = await surveyRun(inquiry, pending, new Set(refused))
    if (objection) {
      for (const [number, state] of survey.findings) if (state === 'paid') survey.findings.delete(number)
      survey.isDue &&= survey.findings.size > 0
    }
    // A false verdict that has become final counts, and only the next one can correct it.
    return { ...inquiry, ...survey, record, pending, applicable: pending.filter(({ state }) => isFinal(state)) }
  }

  async function start({ view, record, nowSeconds, findings, pending }: Case, committee: Configuration): Promise<void> {
    const { runId, run } = record
    const anchored = await registry.latestSequence(feedOf(view.chainId, view.payoutRuns, run.provider))
    // A provider can use up the numbers that it foresees.
    const lastSequence = Math.max(anchored, failures.has(runId) ? nowSeconds - 1 - randomInt(RETRY_SEQUENCES) : 0)
    const pendingOf = mergePending(pending)
    const findingOf = (number: number) => findings.get(number) ?? pendingOf(number)
    const pack = await draftVerdict(view, record, { findingOf, nowSeconds, lastSequence })
    const { aepId, reportOf } = sealVerdict(pack)
    const request = { ...pack, signature: await account.signTypedData(requestedMessage(aepId)) }
    const members = config.members ?? config.lists?.stores ?? []
    const [own, others] = await Promise.all([
      deps.signVerdict(request),
      postToMembers({ transport, members, timeoutMs: reviewMs(pack) }, 'verdicts', request, verdictReplySchema),
    ])
    const replies = [own, ...others]
    const { data, signatures } = await encodeAnchor(config.chain, committee, reportOf(committee.version), replies)
    if (data) {
      failures.delete(runId)
      log.info({ run: runId, aepId, findings: findings.size }, 'verdict started')
      submit({ key: `anchor:${aepId}`, to: config.chain.registry, data })
    } else
      failures.set(
        runId,
        `${signatures} of ${committee.quorum} needed members sign its verdict${describeProblems(replies)}`,
      )
  }

  /** @returns what somebody must do now, if anything */
  async function findWork(one: Case, committee: Configuration): Promise<(() => unknown) | undefined> {
    const { record, nowSeconds, applicable, isChanging, undecided } = one
    const { runId, run, steps } = record
    const to = runs.address
    if (applicable.length > 0) {
      // The run's events are those of a final block, and can be behind.
      const progress = await runs.readProgress(runId)
      const unapplied = applicable.filter(({ pack }) => compareWithApplied(pack, progress) > 0)
      if (unapplied.length > 0)
        return () => {
          for (const { aepId, pack } of unapplied)
            submit({ key: `verdict:${aepId}`, to, data: encodeFunctionData(answerCall(run, pack)) })
        }
    }
    if (one.isDue) return () => start(one, committee)
    if (undecided.length === 0 || isChanging || nowSeconds < run.answerBy) return undefined
    // Keepers see no open assets once the provider has given their tokens back.
    if (nowSeconds < abandonableAt({ runId, run, progress: await runs.readProgress(runId) })) return undefined
    const data = encodeFunctionData({ abi: payoutRunsAbi, functionName: 'abandon', args: [run] })
    return () => submit({ key: `abandon:${runId}:${steps.length}`, to, data })
  }

  function describeUndecided({ record: { runId, run }, nowSeconds, undecided }: Case): string | undefined {
    if (undecided.length === 0 || nowSeconds < run.sendBy) return undefined
    const named = undecided.slice(0, MAX_NAMED).map(number => linePaymentId(runId, number))
    return `the provider could send until ${formatUtcSeconds(run.sendBy)}, and gives no clear answer on ${undecided.length} of its lines, such as ${named.join(', ')}`
  }

  /** @returns why the run needs a person */
  async function act(one: Case): Promise<string | undefined> {
    const { runId } = one.record
    const committee = registry.configuration()
    const work = committee && (await findWork(one, committee))
    if (!work) looks.delete(runId)
    else if (takeTurn(runId, committee)) await work()
    if (!one.isDue) failures.delete(runId)
    if (!one.isDue && one.pending.length + one.undecided.length === 0) settled.add(one.record)
    else settled.delete(one.record)
    return failures.get(runId) ?? describeUndecided(one)
  }

  const listWatched = (provider: string) =>
    runs.list(provider).filter(record => isMarked(record.run) && record.taken && !isReturnedWhole(record))

  return {
    close: () => setAlarms([]),
    /** One look at every run. A run that fails holds up no other. */
    async look(): Promise<Suspects> {
      const suspects: Suspects = { refuted: new Map(), unread: new Set() }
      const alarms: { subject: string; message: string }[] = []
      const nowSeconds = await enqueue(deps.readChain)
      for (const [provider, sight] of sights) {
        if (listWatched(provider).length === 0) continue
        const { view, records, refused } = await enqueue(async () => {
          await sight.fetch([]) // a bank reports a reversal unasked
          sight.answers.refresh()
          return { view: runs.view(), records: listWatched(provider), refused: listRefused({ store }) }
        })
        for (const record of records) {
          const { runId } = record
          if (settled.has(record) && !refused.has(runId) && listUnapplied(view, record, registry).length === 0) continue
          const subject = { view, record, sight, nowSeconds }
          const problem = await enqueue(() => examine(subject, refused.get(runId) ?? [], suspects))
            .then(act)
            .catch(error => errorFields(error).error)
          if (problem) alarms.push({ subject: runId, message: `the run ${runId} waits: ${problem}` })
        }
      }
      setAlarms(alarms)
      return suspects
    },
  }
}
