/** A member's own work on marked runs. It needs no bridge: it starts verdicts, applies them, and finds the false ones. */
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { isFinal } from '@nexus/chain/states'
import { abandonableAt } from '@nexus/cover/runs/late'
import { isMarked } from '@nexus/cover/runs/rule'
import { isReturnedWhole } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import { formatUtcSeconds } from '@nexus/kit/time'
import { createAlarmGroup } from '@nexus/runtime/alarms/group'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'
import type { Transport } from '@nexus/runtime/http/transport'
import type { Submit } from '@nexus/runtime/sender/submit'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { encodeFunctionData, type Hex, type LocalAccount } from 'viem'
import type { MemberConfig } from '../../formats/config/bridge.ts'
import { feedOf, linePaymentId } from '../../formats/orders/order.ts'
import { listUpgraded } from '../../payouts/runs/mark.ts'
import { encodeAnchor, findDenied, postToMembers } from '../committee.ts'
import type { Sight } from '../confirm.ts'
import type { FollowedRun } from './events.ts'
import { type Inquiry, refuteVerdict, type Survey, surveyRun } from './findings.ts'
import { observeLines } from './observe.ts'
import { listUnapplied, mergePending, mergeVouched, type PendingVerdict, readPending } from './pending.ts'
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
import { chooseSequence } from './sequences.ts'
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
  /** Why this member can neither confirm nor dispute a verdict of others. */
  doubts: string[]
}

/** Ten minutes with the default `pollMs`: a sixth of the shortest challenge window. */
export const turnMsOf = ({ turnMs, chain }: MemberConfig): number => turnMs ?? 300 * chain.pollMs

const MAX_ROUNDS = 3
const MAX_NAMED = 5

export function createWatch(deps: WatchDeps) {
  const { config, store, runs, registry, account, sights, review, transport, submit, enqueue, log } = deps
  const setAlarms = createAlarmGroup('lines-undecided')
  const setDoubts = createAlarmGroup('provider-account-unproven')
  /** Runs that need nothing until an event, an anchor or a reversal. */
  const settled = new WeakSet<FollowedRun>()
  /** For each run with work, how many looks have found it undone. */
  const looks = new Map<Hex, number>()
  const failures = new Map<Hex, string>()
  /** Runs that still need the verdict for which this member has asked. */
  const tried = new Set<Hex>()
  /** For each feed, the last number under which this member has asked. */
  const sequences = new Map<Hex, number>()
  const members = config.members ?? config.lists?.stores ?? []
  const self = account.address.toLowerCase()
  let hasCheckedMembers = false

  /** Tells of a missing setting before a verdict depends on it. Not at the start, when the others may be starting too. */
  async function checkMembers(): Promise<void> {
    const committee = registry.configuration()
    if (hasCheckedMembers || config.members || !committee) return
    hasCheckedMembers = true
    const reached = (await listUpgraded(transport, config.chain, members)).add(self)
    if (committee.operators.filter(operator => reached.has(operator)).length < committee.quorum)
      log.warn(
        {},
        'this member reaches no quorum, so it cannot start verdicts: list the URLs of the others as "members"',
      )
  }

  /** The bridge has the first turn. The members follow one look apart, in an order that differs from run to run. */
  function takeTurn(runId: Hex, { operators }: Configuration): boolean {
    const count = looks.get(runId) ?? 0
    looks.set(runId, count + 1)
    const leader = operators[Number((BigInt(runId) + BigInt(count)) % BigInt(operators.length))]
    return count > 0 && leader === self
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
    const vouchedOf = mergeVouched(pending, deps.hasSigned)
    const doubts: string[] = []
    for (const one of pending.filter(({ aepId }) => !deps.hasSigned(aepId))) {
      const isWrong = objection?.kind === 'wrong' && one.pack.verdict.paidAssets !== '0'
      const onDoubt = (doubt: string) => doubts.push(`this member does not dispute the verdict ${one.aepId}: ${doubt}`)
      const reason = isWrong ? objection.reason : await refuteVerdict(inquiry, one, vouchedOf, onDoubt)
      if (reason) suspects.refuted.set(one.aepId, `it is a verdict on the run ${record.runId}, and ${reason}`)
    }
    const survey = await surveyRun(inquiry, pending, new Set(refused))
    if (objection) {
      for (const [number, state] of survey.findings) if (state === 'paid') survey.findings.delete(number)
      survey.isDue &&= survey.findings.size > 0
    }
    // A false verdict that has become final counts, and only the next one can correct it.
    return { ...inquiry, ...survey, record, pending, doubts, applicable: pending.filter(({ state }) => isFinal(state)) }
  }

  async function ask({ view, record, findings, pending }: Case, committee: Configuration) {
    const feedId = feedOf(view.chainId, view.payoutRuns, record.run.provider)
    const nowSeconds = await enqueue(deps.readChain)
    const lastSequence = Math.max(await registry.latestSequence(feedId), sequences.get(feedId) ?? 0)
    const pendingOf = mergePending(pending)
    const findingOf = (number: number) => findings.get(number) ?? pendingOf(number)
    const pack = await draftVerdict(view, record, { findingOf, nowSeconds, lastSequence })
    const requester = { operators: committee.operators, account: self, nowSeconds }
    pack.sequence = chooseSequence(pack.sequence, requester, tried.has(record.runId))
    sequences.set(feedId, Math.min(pack.sequence, nowSeconds))
    const { aepId, reportOf } = sealVerdict(pack)
    const request = { ...pack, signature: await account.signTypedData(requestedMessage(aepId)) }
    const [own, others] = await Promise.all([
      deps.signVerdict(request),
      postToMembers({ transport, members, timeoutMs: reviewMs(pack) }, 'verdicts', request, verdictReplySchema),
    ])
    const replies = [own, ...others]
    return { aepId, replies, ...(await encodeAnchor(config.chain, committee, reportOf(committee.version), replies)) }
  }

  /** A finding that no quorum shares is left for a later turn, and holds up no other. */
  async function start(one: Case, committee: Configuration): Promise<void> {
    const { record, findings, needsRepair } = one
    const { runId } = record
    const { quorum } = committee
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const { aepId, replies, data, signatures } = await ask(one, committee)
      if (data) {
        failures.delete(runId)
        log.info({ run: runId, aepId, findings: findings.size }, 'verdict started')
        submit({ key: `anchor:${aepId}`, to: config.chain.registry, data })
        break
      }
      failures.set(runId, `${signatures} of ${quorum} needed members sign its verdict${describeProblems(replies)}`)
      // Each round heeds one more member, in case one denies another line each time.
      const denials = replies.filter(reply => 'unconfirmed' in reply)
      const denied = findDenied([...findings.keys()], denials, quorum - signatures + round)
      for (const number of denied ?? []) findings.delete(number)
      if (!denied || (findings.size === 0 && !needsRepair)) break
    }
    tried.add(runId)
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
    if (!one.isDue) for (const notes of [failures, tried]) notes.delete(runId)
    if (!one.isDue && one.pending.length + one.undecided.length === 0) settled.add(one.record)
    else settled.delete(one.record)
    return failures.get(runId) ?? describeUndecided(one)
  }

  const listWatched = (provider: string) =>
    runs.list(provider).filter(record => isMarked(record.run) && record.taken && !isReturnedWhole(record))

  return {
    close() {
      setAlarms([])
      setDoubts([])
    },
    /** One look at every run. A run that fails holds up no other. */
    async look(): Promise<Suspects> {
      const suspects: Suspects = { refuted: new Map(), unread: new Set() }
      const alarms: { subject: string; message: string }[] = []
      const doubted: typeof alarms = []
      const nowSeconds = await enqueue(deps.readChain)
      for (const [provider, sight] of sights) {
        if (listWatched(provider).length === 0) continue
        await checkMembers()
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
            .then(one => {
              if (one.doubts[0]) doubted.push({ subject: runId, message: one.doubts[0] })
              return act(one)
            })
            .catch(error => errorFields(error).error)
          if (problem) alarms.push({ subject: runId, message: `the run ${runId} waits: ${problem}` })
        }
      }
      setAlarms(alarms)
      setDoubts(doubted)
      return suspects
    },
  }
}
