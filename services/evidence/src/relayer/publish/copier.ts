import { tryAgainError } from '@nexus/kit/errors'
import { HOUR_MS } from '@nexus/kit/time'
import { clearAlarm, isDiskFull, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import type { PublishConfig } from './config.ts'
import type { RemoteJob } from './job.ts'
import { destinationOf, openLedger } from './ledger.ts'
import { openSite, type PublicFile, servesDigest } from './site.ts'

export interface CopierDeps {
  clock: Pick<Clock, 'nowMs'>
  log: Log
  /** It has `publishedMigration`. */
  database: Store
}

export interface PublicFiles {
  /** By how often they are read back. It may leave out those that the ledger shows not to be due. */
  list(ledger: ReturnType<typeof openLedger>): Promise<{ hourly: RemoteJob[]; weekly: RemoteJob[] }>
  /** Finds new files, and gives false while it is behind. Its failures are reported under `name`. */
  update?: { name: string; run(signal: AbortSignal): Promise<boolean> } | undefined
}

const LATE = 'publishing-late'
const MINUTE_MS = 60_000
const LATE_MS = 5 * MINUTE_MS
const MIN_RETRY_MS = 2_000
const MAX_RETRY_MS = 10 * MINUTE_MS
export const RECHECK_MS = 7 * 24 * HOUR_MS
const MAX_PER_PASS = 20

/**
 * Keeps files in an operator's public store. A file counts as published once it was read back from the public URL.
 * @returns one pass, which says in how many milliseconds the next one is needed
 */
export function createCopier(
  { clock, log, database }: CopierDeps,
  config: PublishConfig,
  { list, update }: PublicFiles,
) {
  const { publicUrl } = config
  const site = openSite(config)
  const ledger = openLedger(database, destinationOf(config))
  const failures = new Map<string, { sinceMs: number; retryAtMs: number; error: string; hasNoRoom: boolean }>()
  /** Files that the operator has removed or lost. A lost pack has its own alarm, and a new version after its repair. */
  const absent = new Set<string>()

  function isDue({ name, version }: RemoteJob, recheckMs: number): boolean {
    if (absent.has(`${name} ${version}`)) return false
    const known = ledger.find(name)
    return known?.version !== version || clock.nowMs() - known.checkedAtMs >= recheckMs
  }

  async function publish(
    { name, contentType, version, read, digest, mayBeCached }: RemoteJob,
    isHourly: boolean,
    signal: AbortSignal,
  ): Promise<void> {
    const wasPublished = ledger.find(name)?.version === version
    const known = wasPublished && digest?.()
    if (known && (await servesDigest(`${publicUrl}/${name}`, known, signal)))
      return ledger.record(name, version, clock.nowMs())
    const bytes = await read()
    if (!bytes) return void absent.add(`${name} ${version}`)
    const file: PublicFile = { name, contentType, bytes }
    if (!wasPublished || !(await site.serves(file, signal))) {
      // If such a file is gone, the whole store may have been emptied.
      if (wasPublished && isHourly) ledger.expireAll()
      await site.write(file, signal)
      if (!mayBeCached && !(await site.serves(file, signal)))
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
      failures.set(name, { sinceMs, retryAtMs: nowMs + retryMs, error: reason, hasNoRoom: isDiskFull(error) })
      log.warn({ name, retryMs, ...fields }, 'publishing failed, will retry')
    }
  }

  function updateAlarm(): void {
    const [oldest] = failures
    if (!oldest || clock.nowMs() - oldest[1].sinceMs < LATE_MS) return void clearAlarm(LATE, publicUrl)
    const [name, { error, hasNoRoom }] = oldest
    const message = `strangers cannot read ${name}: ${error}`
    const details = { failedFiles: failures.size }
    raiseAlarm({ code: LATE, subject: publicUrl, message, details, ...(hasNoRoom && { causedBy: ['disk-low'] }) })
  }

  return async (signal: AbortSignal): Promise<number | undefined> => {
    const isReady = (name: string) => (failures.get(name)?.retryAtMs ?? 0) <= clock.nowMs()
    let isBehind = false
    const sync = async () => {
      isBehind = (await update?.run(signal)) === false
    }
    if (update && isReady(update.name)) await attempt(update.name, sync, signal)
    const { hourly, weekly } = await list(ledger)
    const jobs = [...hourly.filter(job => isDue(job, HOUR_MS)), ...weekly.filter(job => isDue(job, RECHECK_MS))]
    const names = new Set([update?.name, ...jobs.map(({ name }) => name)])
    for (const name of failures.keys()) if (!names.has(name)) failures.delete(name)
    const ready = jobs.filter(({ name }) => isReady(name))
    // Files that failed go last, so that they hold up no other.
    ready.sort((a, b) => (failures.get(a.name)?.retryAtMs ?? 0) - (failures.get(b.name)?.retryAtMs ?? 0))
    for (const job of ready.slice(0, MAX_PER_PASS)) {
      await attempt(job.name, () => publish(job, hourly.includes(job), signal), signal)
      updateAlarm()
    }
    updateAlarm()
    return isBehind || ready.length > 0 || failures.size > 0 ? MIN_RETRY_MS : undefined
  }
}
