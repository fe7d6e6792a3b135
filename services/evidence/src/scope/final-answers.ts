/** Saves the first answer that gives a final index, for covers on sources that revise. */
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { Windows } from '@nexus/runtime/pools/windows'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import type { Catalogue } from '../packs/catalogue.ts'
import type { Collection } from '../packs/collection.ts'
import { computeIndex } from '../packs/compute.ts'
import { listSignedDatasets } from '../packs/feed-sources.ts'
import { type HttpAccess, inputsFrom, obtainSource } from '../packs/fetch.ts'
import { isProvisional } from '../packs/provisional.ts'
import { retryAfterMs } from '../packs/retry-after.ts'
import { holdPeriod, MAX_WAIT_DAYS } from '../packs/revisions.ts'
import type { Service } from '../packs/service.ts'
import { askSource } from '../packs/source-documents.ts'
import type { Sources } from '../packs/sources-config.ts'
import { review } from '../packs/waiting.ts'
import { type FeedWindow, windowsUntil } from './windows.ts'

/** Operators ask at the start of each such part of unix time, so they get the same version. */
const STEP_MS = 6 * 3_600_000
/** Strangers can sell any number of covers. They must not fill the disk. */
const MAX_WINDOWS = 1_000

export interface CollectingDeps {
  catalogue: Catalogue
  collection: Collection
  /** For the other variables of a feed. */
  sources?: Sources
  clock: Pick<Clock, 'nowMs'>
  log: Log
  /** Between two attempts at a feed. */
  retryMs: number
}

export interface WantedPeriod extends FeedWindow {
  /** Its windows, if it has several. */
  windows?: Windows | undefined
}

/** A feed on a source that revises, with the periods of its covers. */
export interface Revising {
  feed: FeedSpec
  /** The feed that was sold, if `feed` is one of its variables. */
  whole?: FeedSpec
  access: HttpAccess
  service: Service
  periods: readonly WantedPeriod[]
}

/** The windows of a period that have ended, and whose answer may still be held. */
function recentWindows({ from, to, feedId, windows }: WantedPeriod, now: number): Window[] {
  const earliest = now - MAX_WAIT_DAYS * DAY
  if (!windows) return earliest < to && to <= now ? [{ from, to }] : []
  const schedule = { feedId, from, to, windowSeconds: windows.lengthSeconds, stepSeconds: windows.stepSeconds }
  return windowsUntil(schedule, { from: earliest - windows.lengthSeconds, to: Math.min(to, now) }, now)
}

/** @returns a step that never fails, and takes the most important feeds first */
export function collectFinalAnswers({ catalogue, collection, sources, clock, log, retryMs }: CollectingDeps) {
  const now = { nowSeconds: () => Math.floor(clock.nowMs() / 1_000) }
  let nextAtMs = new Map<string, number>()

  async function saveIfFinal({ feed: part, whole: feed = part, access }: Revising, window: Window): Promise<void> {
    // Whether an index of gauges is final is known only with the chain.
    if (listSignedDatasets(feed).length > 0) return
    const documents = await askSource(access, window, { catalogue, feed: part, clock: now })
    const feedId = feedIdOf(part)
    const read: Collection['read'] = (id, period) =>
      id === feedId ? { ...window, documents } : collection.read(id, period)
    const inputs =
      feed === part
        ? inputsFrom(documents, { catalogue, feed, licence: access.licence })
        : (await obtainSource({ catalogue, feed, window, sources, clock: now, collection: { ...collection, read } }))
            .inputs
    const computed = await computeIndex({ catalogue, feed, window, inputs })
    if (computed.result.index.scaled === null || isProvisional(computed.dataset, computed.result)) return
    if ((await review({ catalogue, feed, window, inputs, computed })).waitingFor.length > 0) return
    await collection.add(feedId, { ...window, documents })
    log.info({ feedId, ...window, value: computed.result.index.value }, 'first final answer collected')
  }

  /** @returns when to ask again, in unix milliseconds */
  async function ask(wanted: Revising, window: Window): Promise<number> {
    try {
      await saveIfFinal(wanted, window)
    } catch (error) {
      log.warn({ feedId: feedIdOf(wanted.feed), ...window, ...errorFields(error) }, 'no final answer yet, will retry')
      if (error instanceof NexusError && error.exitCode === ExitCode.tryAgain)
        return clock.nowMs() + Math.max(retryMs, retryAfterMs(error) ?? 0)
    }
    return (Math.floor(clock.nowMs() / STEP_MS) + 1) * STEP_MS
  }

  return async (feeds: readonly Revising[], signal?: AbortSignal): Promise<void> => {
    const next: typeof nextAtMs = new Map()
    for (const wanted of feeds) {
      const feedId = feedIdOf(wanted.feed)
      const saved = collection.list(feedId)
      for (const window of wanted.periods.flatMap(period => recentWindows(period, now.nowSeconds()))) {
        const key = `${feedId} ${window.from} ${window.to}`
        if (signal?.aborted || next.size >= MAX_WINDOWS) break
        const hold = holdPeriod(wanted.service, wanted.feed, window)
        if (next.has(key) || now.nowSeconds() < hold.from || now.nowSeconds() >= hold.to) continue
        const isSaved = saved.some(({ from, to }) => from === window.from && to === window.to)
        const dueAtMs = isSaved ? Infinity : (nextAtMs.get(key) ?? 0)
        next.set(key, clock.nowMs() < dueAtMs ? dueAtMs : await ask(wanted, window))
      }
    }
    nextAtMs = next
  }
}
