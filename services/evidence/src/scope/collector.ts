/** Asks the sources that forget or revise while covers on them run. Relayers and observatories each do so by themselves. */
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { createAlarmGroup } from '@nexus/runtime/alarms/group'
import { errorFields } from '@nexus/runtime/service/log'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import { byImportance } from '@nexus/runtime/unpaid/late-evidence'
import { parseInputs } from '../packs/compute.ts'
import { readableAlone, splitFeed } from '../packs/feed-sources.ts'
import { type HttpAccess, inputsFrom } from '../packs/fetch.ts'
import { askForAll, neededFor, type Retention, retentionOf, stamped } from '../packs/retention.ts'
import { retryAfterMs } from '../packs/retry-after.ts'
import { revisingService } from '../packs/revisions.ts'
import type { Sources } from '../packs/sources-config.ts'
import { type CollectingDeps, collectFinalAnswers, type Revising, type WantedPeriod } from './final-answers.ts'
import { feedObjections } from './rules.ts'
import type { Scope } from './scope.ts'

/** Strangers can sell any number of covers. They must not fill the disk. */
const MAX_FEEDS = 1_000
export const KEEP_SECONDS = 4 * 365 * DAY
/** A source that fails for so long gets an alarm. */
const ALARM_MS = 3_600_000

export interface CollectorDeps extends CollectingDeps {
  sources: Sources
}

/** A period that will be measured. `feed` gives null for one that the operator does not read. */
export interface Wanted extends WantedPeriod {
  feed(): Promise<FeedSpec | null>
  /** The step of its cumulative readings, if it has any. */
  interimSeconds?: number | undefined
}

/** The periods that an operator has listed, then those of covers in its tokens. Fallbacks are among them: they can take over afterwards. */
export function wantedBy(
  scope: Scope,
  sold: readonly SoldWindow[],
  readFeed: (feedId: Hex) => Promise<FeedSpec | null>,
): Wanted[] {
  const isListed = ({ pool }: SoldWindow) => pool !== undefined && scope.pools.includes(pool.id)
  const isInToken = ({ pool }: SoldWindow) => !pool || !scope.assets || scope.assets.includes(pool.asset)
  const others = scope.maxPacksPerDay === 0 ? [] : sold.filter(isInToken).sort(byImportance)
  const listed = scope.schedules.map(({ windowSeconds, stepSeconds, ...period }) => ({
    ...period,
    windows: { lengthSeconds: windowSeconds, stepSeconds },
  }))
  const periods: Omit<Wanted, 'feed'>[] = [...listed, ...sold.filter(isListed), ...others]
  return periods.map(({ feedId, from, to, windows, interimSeconds }) => ({
    feedId,
    from,
    to,
    windows,
    ...(interimSeconds !== undefined && { interimSeconds }),
    async feed() {
      const feed = await readFeed(feedId)
      return feed && feedObjections(scope, feedId, feed).length === 0 ? feed : null
    },
  }))
}

/** Null for a dataset that the operator has from files, stations or a grid. */
export function httpAccessOf(
  catalogue: CollectorDeps['catalogue'],
  sources: Sources,
  dataset: string,
): HttpAccess | null {
  const known = catalogue.datasets().find(({ id }) => id === dataset)
  const access = sources[dataset] ?? (known && { ...known.access, licence: known.licence })
  return access?.kind !== 'http' || (known?.service?.isGrid && !sources[known.id]) ? null : access
}

interface Forgetting {
  feed: FeedSpec
  access: HttpAccess
  retention: Retention
}

export interface Collector {
  /** Collects what is due. It never fails: one feed must not stop the others. @param wanted the most important first */
  collect(wanted: readonly Wanted[], signal?: AbortSignal): Promise<void>
  /** Ends its alarms. */
  close(): void
}

export function createCollector(deps: CollectorDeps): Collector {
  const { catalogue, sources, collection, clock, log, retryMs } = deps
  const collectFinal = collectFinalAnswers(deps)
  const setAlarms = createAlarmGroup('source-not-collected')
  const failures = new Map<Hex, { sinceMs: number; nextAtMs: number; message: string | null }>()
  const now = { nowSeconds: () => Math.floor(clock.nowMs() / 1_000) }
  let sweptAt = 0

  async function toCollect(feed: FeedSpec, periods: readonly Wanted[]): Promise<Forgetting | Revising | null> {
    const access = httpAccessOf(catalogue, sources, feed.source.dataset)
    if (!access) return null
    const retention = await retentionOf(catalogue, feed, access)
    if (retention === null) {
      const service = await revisingService(catalogue, feed)
      return service && { feed, access, service, periods }
    }
    const isHeld = (period: Wanted) => now.nowSeconds() < neededFor(feed, period).to + retention.askedSeconds
    return periods.some(isHeld) ? { feed, access, retention } : null
  }

  async function collectOne({ feed, access, retention }: Forgetting): Promise<void> {
    const feedId = feedIdOf(feed)
    const stepOf = (time: number) => Math.floor(time / retention.stepSeconds)
    if (collection.list(feedId).some(({ to }) => stepOf(to) === stepOf(now.nowSeconds()))) return
    const answer = await askForAll(access, retention, { catalogue, feed, clock: now })
    // An error page that was kept would spoil every later pack.
    const { adapter, codeHash, dataset, options } = readableAlone(feed.source)
    const source = catalogue.source(adapter, codeHash)
    const inputs = inputsFrom(stamped(answer), { catalogue, feed, licence: access.licence })
    await parseInputs({ source, options, inputs })
    await collection.add(feedId, answer)
    log.info({ feedId, dataset }, 'source collected')
  }

  function fail(feedId: Hex, found: Forgetting | null, error: unknown): void {
    const nowMs = clock.nowMs()
    const reason = error instanceof NexusError ? error.message : errorFields(error).error
    failures.set(feedId, {
      sinceMs: failures.get(feedId)?.sinceMs ?? nowMs,
      nextAtMs: nowMs + Math.max(retryMs, retryAfterMs(error) ?? 0),
      // A listed feed may never be published, and another alarm tells of a chain that cannot be read.
      message:
        found &&
        `feed ${feedId} is not collected, and its source forgets values after ${found.retention.keptSeconds / DAY} days: ${reason}`,
    })
    log[found ? 'warn' : 'debug']({ feedId, ...errorFields(error) }, 'source not collected, will retry')
  }

  return {
    async collect(wanted, signal) {
      const begun = Map.groupBy(
        wanted.filter(({ from }) => from < now.nowSeconds()),
        ({ feedId }) => feedId,
      )
      for (const feedId of failures.keys()) if (!begun.has(feedId)) failures.delete(feedId)
      let count = 0
      const revising: Revising[] = []
      for (const [feedId, periods] of begun) {
        if (signal?.aborted) return
        if (clock.nowMs() < (failures.get(feedId)?.nextAtMs ?? 0)) continue
        let found: Forgetting | null = null
        try {
          const whole = await periods[0]?.feed()
          let isCollected = false
          for (const feed of whole ? splitFeed(whole) : []) {
            const source = await toCollect(feed, periods)
            isCollected ||= source !== null
            found = source && 'retention' in source ? source : null
            if (whole && source && 'service' in source) revising.push({ ...source, whole })
            if (found && ++count > MAX_FEEDS) throw new Error(`${MAX_FEEDS} feeds with larger sums come first`)
            if (found) await collectOne(found)
          }
          failures.delete(feedId)
          if (isCollected && now.nowSeconds() - sweptAt >= DAY) {
            sweptAt = now.nowSeconds()
            collection.removeBefore(sweptAt - KEEP_SECONDS)
          }
        } catch (error) {
          fail(feedId, found, error)
        }
      }
      setAlarms(
        [...failures].flatMap(([subject, { sinceMs, message }]) =>
          message !== null && clock.nowMs() - sinceMs >= ALARM_MS ? { subject, message } : [],
        ),
      )
      await collectFinal(revising, signal)
    },
    close: () => setAlarms([]),
  }
}
