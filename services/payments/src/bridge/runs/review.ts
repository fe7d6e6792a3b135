/** A member's side of protocol.ts. It takes nothing on the bridge's word. */

import { checkRun, type RunCheck } from '@nexus/cover/runs/check'
import type { LineState } from '@nexus/cover/runs/formats'
import { isMarked } from '@nexus/cover/runs/rule'
import { readStates } from '@nexus/cover/runs/states'
import { findUnreadVerdict } from '@nexus/cover/runs/step-lists'
import { buildVerdict, changesTotals, laterState, verdictLeaf } from '@nexus/cover/runs/verdict'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import { type Hex, type LocalAccount, recoverTypedDataAddress } from 'viem'
import { feedOf } from '../../formats/orders/order.ts'
import type { MemberLists } from '../../payouts/list-store/member.ts'
import type { Sight } from '../confirm.ts'
import type { FollowedRun, FollowedRuns } from './events.ts'
import { readFindings } from './findings.ts'
import { type ObserveDeps, observeLines } from './observe.ts'
import { mergePending, mergeVouched, readPending } from './pending.ts'
import { projectRun } from './project.ts'
import {
  type CheckReply,
  checkedMessage,
  findingAt,
  listFound,
  requestedMessage,
  sealVerdict,
  type VerdictReply,
  type VerdictRequest,
  verdictIn,
} from './protocol.ts'
import { mayUseSequence } from './sequences.ts'

export interface ReviewDeps extends ObserveDeps {
  runs: FollowedRuns
  lists: MemberLists
  registry: Registry
  account: Pick<LocalAccount, 'signTypedData'>
  /** By provider, in lower case. */
  sights: ReadonlyMap<string, Sight>
  hasSigned(aepId: Hex): boolean
}

/** This member's endpoint can be behind the bridge's. */
const MAX_AHEAD_SECONDS = 600
const NOT_SEEN = 'this member does not see the run in a final block yet'
const OTHER_PROVIDER = 'this member does not check that provider'

/** @returns the account that signed a request, in lower case; empty if none did */
async function findRequester(request: VerdictRequest): Promise<string> {
  const { signature = '0x' } = request
  const message = requestedMessage(sealVerdict(request).aepId)
  return (await recoverTypedDataAddress({ ...message, signature }).catch(() => '')).toLowerCase()
}

interface Subject {
  view: RunsView
  record: FollowedRun
  sight: Sight
  requester: string
  isMember: boolean
}

export type Review = ReturnType<typeof createReview>

export function createReview(deps: ReviewDeps) {
  const { store, runs, lists, registry, account, sights } = deps
  const checks = new Map<Hex, RunCheck>()
  let repairs = runs.countRepairs()
  /** For each run, the number of its steps when a pack first named more. */
  const behind = new Map<Hex, { steps: number; sinceSeconds: number }>()

  async function recall(record: FollowedRun): Promise<RunCheck> {
    if (runs.countRepairs() !== repairs) checks.clear()
    repairs = runs.countRepairs()
    const check = checks.get(record.runId) ?? (await checkRun(runs.view(), record))
    if (check.kind !== 'unknown') checks.set(record.runId, check)
    return check
  }

  /** A right run seems wrong to a member that lacks an event, and a dispute of its verdict would cost the member's bond. */
  async function recompute(record: FollowedRun): Promise<RunCheck> {
    const check = await recall(record)
    if (check.kind !== 'wrong') return check
    await runs.reread()
    return recall(record)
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

  /** Why no payment of a run may be confirmed. Without an objection, the member's book has the run's lines afterwards. */
  async function findObjection(view: RunsView, record: FollowedRun) {
    const check = await recompute(record)
    // A run that repaid the lines of a lost verdict can never be recomputed again. Its payments are still true.
    const isVerdict = (hash: Hex) => view.runs.values().some(({ steps }) => findUnreadVerdict(steps, [hash]))
    const isExcused =
      check.kind === 'unknown' && isMarked(record.run) && check.unread.length > 0 && check.unread.every(isVerdict)
    if (check.kind !== 'right' && !isExcused) return check
    await projectRun(store, () => view, record)
    return undefined
  }

  /**
   * A later verdict outdates those that await finality, so nobody but the provider and the members gets one at will.
   * @param news what the request finds beyond the earlier verdicts
   */
  async function checkRequest(
    { view, record, sight, requester, isMember }: Subject,
    request: VerdictRequest,
    news: ReadonlySet<LineState>,
  ): Promise<string | null> {
    const isOfMarked = isMarked(record.run)
    if (isOfMarked && isMember) return null
    if (findUnreadVerdict(record.steps, (await readStates(view, record.runId)).unread))
      return 'this member cannot read the list of an earlier verdict'
    if ((isOfMarked || news.has('paid')) && requester === sight.address.toLowerCase()) return null
    if (news.has('paid'))
      return `only the run's provider${isOfMarked ? ' or a member' : ''} may ask to confirm a payment`
    return news.has('returned') || changesTotals(record, verdictIn(request)) ? null : 'the verdict says nothing new'
  }

  /** INV-FIAT-7 */
  async function checkFindings(
    subject: Subject,
    pack: VerdictRequest,
    nowSeconds: number,
  ): Promise<VerdictReply | undefined> {
    const { view, record } = subject
    const { stateOf } = await readStates(view, record.runId)
    const { pending } = await readPending(view, record, registry)
    const askedOf = (number: number) => findingAt(pack.findings, number)
    const pendingOf = mergePending(pending)
    const vouchedOf = mergeVouched(pending, deps.hasSigned)
    const adds = (number: number, found: LineState, known: LineState) => {
      const before = laterState(stateOf(number), known)
      return laterState(before, found) !== before
    }
    const listBeyond = (knownOf: typeof askedOf) =>
      listFound(pack).filter(number => !isMarked(record.run) || adds(number, askedOf(number), knownOf(number)))
    const problem = await checkRequest(subject, pack, new Set(listBeyond(pendingOf).map(askedOf)))
    if (problem !== null) return { problem }
    for (let number = 0; number < record.run.count; number++)
      if (adds(number, pendingOf(number), askedOf(number)))
        return { problem: `the verdict does not repeat what a pending one says of line ${number}` }
    const objection = await findObjection(view, record)
    if (objection && pack.findings.includes('1')) return { problem: objection.reason }
    const numbers = listBeyond(vouchedOf)
    const isCalledPaid = (number: number) => askedOf(number) === 'paid'
    const observe = (some: readonly number[]) => observeLines(deps, { ...subject, isCalledPaid }, some)
    const findingOf = await readFindings({ view, record, nowSeconds, observe }, numbers)
    const unconfirmed = numbers.filter(number => findingOf(number) !== askedOf(number))
    return unconfirmed.length > 0 ? { unconfirmed } : undefined
  }

  return {
    findObjection,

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

    /** Stores the verdict and its list if the pack may be signed. @returns why it may not */
    async checkVerdict(pack: VerdictRequest, nowSeconds: number): Promise<VerdictReply | undefined> {
      const { runId, findings } = pack
      const record = runs.find(runId)
      const laterSteps = record?.steps.slice(pack.steps) ?? []
      // The verdict on a marked run does not depend on returns, so the provider cannot outdate a request by one.
      const isOutdated = laterSteps.some(({ kind }) => kind !== 'return' || !(record && isMarked(record.run)))
      if (record?.state !== 'taken' || record.steps.length < pack.steps || isOutdated) {
        await noteBehind(runId, nowSeconds)
        return { problem: record ? "this member's final block shows the run in another state" : NOT_SEEN }
      }
      const { provider, count } = record.run
      const view = runs.view()
      const sight = sights.get(provider.toLowerCase())
      if (!sight || pack.feedId !== feedOf(view.chainId, view.payoutRuns, provider)) return { problem: OTHER_PROVIDER }
      if (findings.length !== count) return { problem: `the run has ${count} lines, not ${findings.length}` }
      if (pack.to > nowSeconds + MAX_AHEAD_SECONDS) return { problem: "the pack's window ends in the future" }
      const requester = await findRequester(pack)
      const operators: readonly string[] = registry.configuration()?.operators ?? []
      // A number above the time is refused at the signing, whoever asks.
      if (pack.sequence <= nowSeconds && !mayUseSequence(pack.sequence, { operators, account: requester, nowSeconds }))
        return { problem: 'a pack with that number is reserved for a member: ask again in ten minutes' }
      const isMember = operators.includes(requester)
      const refusal = await checkFindings({ view, record, sight, requester, isMember }, pack, nowSeconds)
      if (refusal) return refusal
      const { verdict, list } = await buildVerdict(view, runId, number => findingAt(findings, number))
      if (verdictLeaf(runId, verdict) !== verdictLeaf(runId, verdictIn(pack)))
        return { problem: 'the verdict does not follow from its findings and the lists that this member has' }
      // Nobody's requests use up the quota of a member's.
      const files = [...list.chunks, list.head, ...sealVerdict(pack).listNodes()]
      lists.keepOwn(files, `verdicts for ${isMember ? requester : sight.address}`)
      return undefined
    },
  }
}
