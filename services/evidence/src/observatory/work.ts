import type { Hex } from '@nexus/kit/canonical'
import type { AnchorRecord } from '@nexus/runtime/evidence-registry/registry'
import { jsonOf } from '@nexus/runtime/http/transport'
import { errorFields } from '@nexus/runtime/service/log'
import type { Job } from './config.ts'
import type { JobOutcome, WorkDeps } from './outcome.ts'
import { blockingRefusals } from './refusals.ts'
import { isStillGood, readSealedPack, seal } from './seal.ts'
import type { Delivery, JobRecord } from './state.ts'

export type { JobOutcome, ObservatoryStep, WorkDeps } from './outcome.ts'

/** Moves one job as far as it goes now. Safe to repeat; a pack is sealed once and then delivered until it is anchored. */
export async function work(deps: WorkDeps, job: Job): Promise<JobOutcome> {
  const { state, registry } = deps
  const anchor = registry.anchorsOfWindow(job.feedId, job.window.from, job.window.to).at(-1)
  const record = anchor ? state.job(job) : withoutAnchor(deps, job)
  // Early data are anchored as provisional. And whoever builds a pack can lower its level, by the licence that it states.
  const isWeak = anchor !== undefined && (anchor.provisional || anchor.eql < (job.minEql ?? 0))
  if (record.state === 'final' && record.aepId && !isWeak) return anchored(record.aepId)
  // A pack that replaces it may be under way.
  const isUnderWay = record.state === 'sealed' && (record.sequence ?? 0) > (anchor?.sequence ?? 0)
  const standing = anchor && !(isWeak && isUnderWay) && (await stands(deps, job, record, anchor))
  if (standing && !isWeak) return anchored(anchor.aepId)
  if ((registry.head()?.timestamp ?? 0) < job.window.to) return { kind: 'window-open' }
  if (job.repeats?.objection) return { kind: 'skipped' }
  const isGood = await isStillGood(deps, job, record, anchor?.aepId ?? null)
  if (!isGood && givesWay(deps, job, record)) {
    state.release(job, deps.clock.nowMs() + deps.config.sourceRetryMs, ['too few operators have the same first answer'])
    return { kind: 'postponed' }
  }
  const sealed =
    isGood && record.aepId
      ? record.aepId
      : await seal(deps, job, record, anchor && { anchor, stands: standing === true })
  if (typeof sealed !== 'string') return standing ? anchored(anchor.aepId) : sealed
  await deliver(deps, sealed)
  const deliveries = state.deliveries(sealed)
  const refusals = blockingRefusals(deps, deliveries)
  if (!refusals) return { kind: 'sealed', aepId: sealed, deliveries }
  state.release(job, deps.clock.nowMs() + deps.config.sourceRetryMs, refusals)
  return { kind: 'postponed' }
}

/** A sealed pack holds up its feed. An earlier cumulative reading may never find a quorum, and must not starve the closing one. */
const givesWay = ({ clock, config }: WorkDeps, { season }: Job, { state, sealedAtMs }: JobRecord): boolean =>
  season !== undefined && state === 'sealed' && clock.nowMs() - (sealedAtMs ?? 0) >= config.delivery.abandonMs

/** When a reorganisation of the chain takes an anchor back, relayers send the same report again. So the pack stays, and no other is made. */
function withoutAnchor({ state, clock }: WorkDeps, job: Job): JobRecord {
  const record = state.job(job)
  const { aepId, sequence } = record
  const isOurs = aepId !== null && sequence !== null && state.deliveries(aepId).length > 0
  if (record.state !== 'anchored' || !isOurs) return record
  state.seal(job, { aepId, sequence }, [], clock.nowMs())
  return state.job(job)
}

const anchored = (aepId: Hex): JobOutcome => ({ kind: 'anchored', aepId })

/** Whether a window's anchor is there to stay, or may be; one that a dispute has voided is to be corrected. */
async function stands(deps: WorkDeps, job: Job, record: JobRecord, anchor: AnchorRecord) {
  const { state, registry, log, onStep, turns } = deps
  const { aepId, txHash } = anchor
  const now = await registry.stateOf(aepId)
  if (now === 'void') return false
  const reached = now === 'final' || now === 'upheld' ? 'final' : 'anchored'
  if (record.state === reached && record.aepId === aepId) return true
  state.settle(job, reached, aepId)
  if (record.aepId !== aepId) turns?.noteAnchored(job)
  log.info({ job: job.name, aepId, txHash, state: now }, 'window anchored')
  onStep('job-anchored', aepId)
  return true
}

/** Offers a pack to every relayer that has not answered for good. */
async function deliver(deps: WorkDeps, aepId: Hex): Promise<void> {
  const { state, config, onStep, inLine = (_, work) => work() } = deps
  const pending = state.deliveries(aepId).filter(delivery => delivery.state === 'pending')
  if (pending.length === 0) return
  let zip: Uint8Array | undefined
  async function deliverTo(relayer: string): Promise<boolean> {
    zip ??= readSealedPack(config, aepId)
    const answer = await offer(deps, aepId, zip, relayer)
    if (typeof answer === 'string') return answer === 'not-this-pack'
    state.setDelivery(aepId, answer)
    onStep('pack-delivered', aepId)
    return true
  }
  await Promise.all(pending.map(({ relayer }) => inLine(relayer, () => deliverTo(relayer))))
}

/** The relayer's final answer, or what it does not take now. */
async function offer(
  { transport, config, log }: WorkDeps,
  aepId: Hex,
  zip: Uint8Array,
  relayer: string,
): Promise<Delivery | 'not-this-pack' | 'no-pack'> {
  try {
    const answer = await transport.request({
      method: 'POST',
      url: `${relayer}/packs`,
      body: zip,
      contentType: 'application/zip',
      timeoutMs: config.delivery.timeoutMs,
      mostBytes: 256_000,
    })
    // looked at as text only, whatever it is
    const { outcome, code, message } = (jsonOf(answer) ?? {}) as {
      outcome?: unknown
      code?: unknown
      message?: unknown
    }
    if (answer.status === 202) return { relayer, state: 'taken', detail: String(outcome ?? 'pending') }
    if (FINAL.has(answer.status)) {
      log.warn({ relayer, aepId, code, error: message }, 'relayer refused the pack')
      return { relayer, state: 'refused', detail: `${code}: ${message}`.slice(0, 500) }
    }
    log.info({ relayer, aepId, status: answer.status, code }, 'relayer did not take the pack, will offer again')
    return code === 'busy' ? 'no-pack' : 'not-this-pack'
  } catch (error) {
    log.info({ relayer, aepId, ...errorFields(error) }, 'relayer not reached, will offer again')
    return 'no-pack'
  }
}

/** Answers that another attempt will not change. */
const FINAL: ReadonlySet<number> = new Set([400, 413, 422])
