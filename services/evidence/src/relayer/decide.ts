import type { Hex } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import type { PackReport } from '../aep/build.ts'
import { readDocument } from '../aep/pack.ts'
import { retryAfterMs } from '../packs/retry-after.ts'
import { type EvaluateDeps, evaluate } from './evaluate.ts'
import type { OrderVerdict } from './order-check.ts'
import { type OperatorKeys, requestReceipt } from './receipts.ts'
import type { Recovery } from './recovery.ts'
import { isStoreFailure } from './s3/client.ts'
import type { Difference, OwnInput, PackRecord, State } from './state.ts'
import type { AnyPackStore } from './store.ts'

/** The moments after which a killed relayer must go on as if nothing had happened; tests kill there. */
export type DecideStep = 'pack-kept' | 'pack-accepted' | 'pack-refused' | 'pack-duplicate' | 'pack-archived'

export interface DecideDeps {
  clock: Clock
  log: Log
  state: State
  store: Omit<AnyPackStore, 'isWhole'>
  registry: Registry
  signer: OperatorKeys
  operator: Hex
  evaluation: EvaluateDeps
  /** Left out: the database knows everything that this operator has signed. */
  recovery?: Pick<Recovery, 'objection'>
  /** Whether peers show that this operator has signed no other pack for the sequence. It settles an objection. */
  peersAgree?(pack: PackRecord): Promise<boolean>
  /** Why the operator does not sign this window. It is asked again here, since a restart may have changed the scope. */
  windowObjection?(report: PackReport, feed: FeedSpec): Promise<string | undefined>
  /** Left out, readings are signed in any order, and again after a correction. */
  checkOrder?(report: PackReport): Promise<OrderVerdict>
  /** Keeps the feed of a pack that is not accepted, in case others anchor it. */
  rememberFeed?(feed: FeedSpec): void
  /** Shortest time between two looks at a pack that cannot be judged yet. */
  retryMs: number
  onStep: (step: DecideStep, aepId: Hex) => void
}

const LONGEST_RETRY_MS = 600_000
/** A live source that contradicts a pack for so long will not come round: the pack is refused. */
const LONGEST_DOUBT_MS = 86_400_000

/** Judges one received pack, for good where it can. @throws NexusError `chain-unavailable`, retryable: nothing was decided */
export async function decide(deps: DecideDeps, pack: PackRecord): Promise<void> {
  try {
    await judge(deps, pack)
  } catch (error) {
    if (!isStoreFailure(error)) throw error
    postpone(deps, pack, [whyNot(error)], errorFields(error))
  }
}

async function judge(deps: DecideDeps, pack: PackRecord): Promise<void> {
  const { state, store, registry } = deps
  const { aepId } = pack
  const files = await store.files(aepId)
  if (!files) {
    state.forget(aepId) // lost before it was on the disk: whoever has it will send it again
    return
  }
  await registry.sync()
  if (registry.anchor(aepId)) {
    await archive(deps, aepId)
    return
  }
  const { feed } = readDocument(files, 'claims.json')
  const objection = await deps.windowObjection?.(pack.report, feed)
  if (objection !== undefined) {
    refuse(deps, pack, [{ check: 'window', mine: objection, theirs: '' }])
    return
  }
  const order = await deps.checkOrder?.(pack.report)
  if (order && order.kind !== 'in-order') {
    const differences = [{ check: 'window', mine: order.reason, theirs: '' }]
    if (order.kind === 'unknown') postpone(deps, pack, differences, { error: order.reason })
    else refuse(deps, pack, differences)
    return
  }
  const verdict = await evaluate(deps.evaluation, pack, files)
  if (verdict.kind === 'differs' || verdict.kind === 'in-doubt') deps.rememberFeed?.(feed)
  if (verdict.kind === 'agrees') await accept(deps, pack, verdict.own)
  else if (verdict.kind === 'differs' && (await hasOwnSequence(deps, aepId, verdict))) await archive(deps, aepId)
  else if (verdict.kind === 'differs') refuse(deps, pack, verdict.differences)
  else if (verdict.kind === 'in-doubt') doubt(deps, pack, verdict.differences)
  else postpone(deps, pack, [whyNot(verdict.error)], errorFields(verdict.error), retryAfterMs(verdict.error) ?? 0)
}

/** The anchor that has used up a pack's sequence may be its own: an endpoint can give the event later than the state. */
const hasOwnSequence = async ({ registry }: DecideDeps, aepId: Hex, verdict: { differences: Difference[] }) =>
  verdict.differences.some(({ check }) => check === 'sequence') && (await registry.stateOf(aepId)) !== 'none'

/** The reason that callers read at `/packs/:aepId/outcome` while a pack waits. */
const whyNot = ({ code, message }: { code: string; message: string }): Difference => ({
  check: code,
  mine: message.slice(0, 500),
  theirs: '',
})

function doubt(deps: DecideDeps, pack: PackRecord, differences: readonly Difference[]): void {
  const isOld = deps.clock.nowMs() - pack.receivedAtMs >= LONGEST_DOUBT_MS
  if (isOld) refuse(deps, pack, differences)
  else postpone(deps, pack, differences, { differences })
}

/** Others have anchored it without us: kept and served, not signed. */
async function archive({ state, store, clock, log, onStep }: DecideDeps, aepId: Hex): Promise<void> {
  await store.keep(aepId, [])
  state.archive(aepId, clock.nowMs())
  log.info({ aepId }, 'pack archived: it was anchored without us')
  onStep('pack-archived', aepId)
}

async function accept(deps: DecideDeps, pack: PackRecord, own: readonly OwnInput[]): Promise<void> {
  const { state, store, registry, signer, operator, recovery, clock, log, onStep } = deps
  const { aepId, report } = pack
  const objection = recovery?.objection(report.feedId, report.sequence)
  if (objection !== undefined && !(await deps.peersAgree?.(pack))) {
    postpone(deps, pack, [{ check: 'signed before', mine: objection, theirs: '' }], { error: objection })
    return
  }
  const configuration = registry.configuration()
  if (!configuration?.operators.includes(operator)) {
    const error = 'this operator is not in the committee'
    postpone(deps, pack, [{ check: 'committee', mine: error, theirs: '' }], { error })
    return
  }
  const receipt = await requestReceipt(signer, report, configuration.version, own)
  await store.keep(aepId, [receipt])
  onStep('pack-kept', aepId)
  const bound = state.accept(aepId, own, { ...receipt, configVersion: configuration.version }, clock.nowMs())
  if (bound !== undefined) {
    refuse(deps, pack, [{ check: 'root for this sequence', mine: bound, theirs: aepId }])
    return
  }
  const { feedId, sequence, value } = report
  log.info({ aepId, feedId, sequence, value: value.toString() }, 'pack accepted: own source gives the same')
  onStep('pack-accepted', aepId)
}

function refuse(
  { state, store, clock, log, onStep }: DecideDeps,
  pack: PackRecord,
  differences: readonly Difference[],
): void {
  const { aepId, report } = pack
  state.refuse(aepId, differences, clock.nowMs())
  store.discard(aepId)
  if (state.isDuplicate?.(aepId)) {
    log.info({ aepId, feedId: report.feedId }, 'pack dropped: another with the same statement came first')
    onStep('pack-duplicate', aepId)
    return
  }
  log.warn({ aepId, feedId: report.feedId, sequence: report.sequence, differences }, 'pack refused')
  onStep('pack-refused', aepId)
}

/** Looks again later, ever more rarely as the pack grows old. */
function postpone(
  { state, clock, log, retryMs }: DecideDeps,
  { aepId, receivedAtMs }: PackRecord,
  differences: readonly Difference[],
  why: object,
  leastMs = 0,
): void {
  const now = clock.nowMs()
  const waitMs = Math.max(leastMs, Math.min(LONGEST_RETRY_MS, Math.max(retryMs, (now - receivedAtMs) / 2)))
  state.postpone(aepId, Math.round(now + waitMs), differences)
  log.warn({ aepId, retryMs: Math.round(waitMs), ...why }, 'pack cannot be judged yet')
}
