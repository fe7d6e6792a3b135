import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms'
import type { Clock } from '@nexus/runtime/clock'
import { errorFields, type Log } from '@nexus/runtime/log'
import type { Store } from '@nexus/runtime/sqlite'
import type { State } from '../state.ts'
import type { AnyPackStore } from '../store.ts'
import type { PublishConfig } from './config.ts'
import { type Job, jsonJob, type RemoteJob } from './job.ts'
import { openLedger } from './ledger.ts'
import type { ProofSource } from './proof-jobs.ts'
import { openSite, type PublicFile, servesDigest } from './site.ts'

export interface PublisherDeps {
  clock: Pick<Clock, 'nowMs'>
  log: Log
  database: Store
  state: Pick<State, 'refused'>
  store: Pick<AnyPackStore, 'zip' | 'digest'>
  /** The operator's signed statement of what it measures, for sellers. */
  statement?(): Promise<{ name: string; bytes: Uint8Array }>
  /** The proof files of payouts. */
  proofs?: ProofSource | undefined
}

const LATE = 'publishing-late'
const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS
const LATE_MS = 5 * MINUTE_MS
const MIN_RETRY_MS = 2_000
const MAX_RETRY_MS = 10 * MINUTE_MS
/** Packs are read back again after this time. The small list of refusals is read back every hour. */
const RECHECK_MS = 7 * 24 * HOUR_MS
const MAX_PER_PASS = 20
const MAX_REFUSALS = 100
const REFUSALS = 'refusals'
/** The name under which a failure to read the payouts from the chain is kept. */
const PROOFS = 'the proof files of new payouts'

/**
 * Copies anchored packs with their receipts, proof files and the list of refusals, to the operator's public store. A file counts as published
 * once it was read back from the public URL.
 * @returns one pass, which says in how many milliseconds the next one is needed
 */
export function createPublisher(deps: PublisherDeps, config: PublishConfig) {
  const { clock, log, database, state, store, proofs } = deps
  const { publicUrl } = config
  const site = openSite(config)
  const ledger = openLedger(database, `${publicUrl} ${config.folder ?? config.s3?.url}`)
  const failures = new Map<string, { sinceMs: number; retryAtMs: number; error: string }>()
  /** Packs that `keepDays` removed or the disk lost. A lost pack has its own alarm, and a new version after its repair. */
  const absent = new Set<string>()

  async function dueJobs(): Promise<RemoteJob[]> {
    const packs = ledger.duePacks(clock.nowMs() - RECHECK_MS).map(({ aepId, version }) => packJob(aepId, version))
    const statement = await deps.statement?.()
    const small = [refusalsJob(), ...(statement ? [jsonJob(statement.name, statement.bytes)] : [])]
    return [
      ...small.filter(job => isDue(job, HOUR_MS)),
      ...packs.filter(({ name, version }) => !absent.has(`${name} ${version}`)),
      ...(proofs?.jobs() ?? []).filter(job => isDue(job, RECHECK_MS)),
    ]
  }

  function isDue({ name, version }: Job, recheckMs: number): boolean {
    const known = ledger.find(name)
    return known?.version !== version || clock.nowMs() - known.checkedAtMs >= recheckMs
  }

  const packJob = (aepId: Hex, version: string): RemoteJob => ({
    name: `packs/${aepId}.zip`,
    contentType: 'application/zip',
    version,
    read: () => store.zip(aepId),
    digest: () => store.digest?.(aepId),
  })

  /** Leaves out the reasons: they quote the pack's author and this operator's own data source. */
  function refusalsJob(): Job {
    const refusals = state.refused(MAX_REFUSALS).map(({ aepId, report, decidedAtMs }) => ({
      aepId,
      outcome: 'refused',
      feedId: report.feedId,
      from: report.from,
      to: report.to,
      sequence: report.sequence,
      value: report.value.toString(),
      decidedAt: decidedAtMs === null ? null : new Date(decidedAtMs).toISOString(),
    }))
    return jsonJob(REFUSALS, new TextEncoder().encode(JSON.stringify({ refusals })))
  }

  async function publish({ name, contentType, version, read, digest }: RemoteJob, signal: AbortSignal): Promise<void> {
    const wasPublished = ledger.find(name)?.version === version
    const known = wasPublished && digest?.()
    if (known && (await servesDigest(`${publicUrl}/${name}`, known, signal)))
      return ledger.record(name, version, clock.nowMs())
    const bytes = await read()
    if (!bytes) return void absent.add(`${name} ${version}`)
    const file: PublicFile = { name, contentType, bytes }
    if (!wasPublished || !(await site.serves(file, signal))) {
      // If the list is gone, the whole store may have been emptied.
      if (wasPublished && name === REFUSALS) ledger.expireAll()
      await site.write(file, signal)
      if (!(await site.serves(file, signal)))
        throw tryAgainError('not-served', 'it was written, but the public URL does not serve it')
      log.info({ name, bytes: bytes.length }, 'published')
    }
    ledger.record(name, version, clock.nowMs())
  }

  async function attempt(name: string, work: () => Promise<void>, signal: AbortSignal): Promise<void> {
    try {
      await work()
      failures.delete(name)
    } catch (error) {
      signal.throwIfAborted()
      const nowMs = clock.nowMs()
      const sinceMs = failures.get(name)?.sinceMs ?? nowMs
      const retryMs = Math.min(MAX_RETRY_MS, Math.max(MIN_RETRY_MS, nowMs - sinceMs))
      const fields = errorFields(error)
      const reason = fields.cause ? `${fields.error}: ${fields.cause}` : fields.error
      failures.set(name, { sinceMs, retryAtMs: nowMs + retryMs, error: reason })
      log.warn({ name, retryMs, ...fields }, 'publishing failed, will retry')
    }
  }

  function updateAlarm(): void {
    const [oldest] = failures
    if (!oldest || clock.nowMs() - oldest[1].sinceMs < LATE_MS) return void clearAlarm(LATE, publicUrl)
    const [name, { error }] = oldest
    const message = `strangers cannot read ${name}: ${error}`
    const details = { failedFiles: failures.size }
    raiseAlarm({ code: LATE, subject: publicUrl, message, details })
  }

  return async (signal: AbortSignal): Promise<number | undefined> => {
    const isReady = (name: string) => (failures.get(name)?.retryAtMs ?? 0) <= clock.nowMs()
    let isBehind = false
    const sync = async () => {
      isBehind = (await proofs?.sync(signal)) === false
    }
    if (isReady(PROOFS)) await attempt(PROOFS, sync, signal)
    const jobs = await dueJobs()
    const names = new Set([PROOFS, ...jobs.map(({ name }) => name)])
    for (const name of failures.keys()) if (!names.has(name)) failures.delete(name)
    const ready = jobs.filter(({ name }) => isReady(name))
    // Files that failed go last, so that they hold up no other.
    ready.sort((a, b) => (failures.get(a.name)?.retryAtMs ?? 0) - (failures.get(b.name)?.retryAtMs ?? 0))
    for (const job of ready.slice(0, MAX_PER_PASS)) {
      await attempt(job.name, () => publish(job, signal), signal)
      updateAlarm()
    }
    updateAlarm()
    return isBehind || ready.length > 0 || failures.size > 0 ? MIN_RETRY_MS : undefined
  }
}
