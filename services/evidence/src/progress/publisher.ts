/** Keeps the files of progress in a public store up to date. Visitors read only those files, so they cause no request to a source. */
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { DAILY_RETRIES } from '../observatory/daily-publisher.ts'
import { retryAfterMs } from '../packs/retry-after.ts'
import { expectedWaitSeconds } from '../packs/source-delay.ts'
import type { Site } from '../relayer/publish/site.ts'
import { type Progress, progressPath, type SoldPeriod } from './format.ts'
import { type MeasureDeps, measureProgress } from './measure.ts'

/** Strangers can sell any number of covers. */
const MAX_PERIODS = 500
/** A failure is tried again after so many times `retryMs`: one hour by default. */
const FAILURE_RETRIES = 6
/** A period is followed for so long after its data were due. */
const LATE_SECONDS = 7 * DAY

export interface Followed {
  feed: FeedSpec
  period: SoldPeriod
}

export interface PublisherDeps extends MeasureDeps {
  database: Store
  site: Pick<Site, 'write'>
  clock: Pick<Clock, 'nowMs'>
  log: Log
  retryMs: number
}

type Row = { path: string; followed: string; lines: string; ends_s: number }

/**
 * Measures and publishes the period that has waited longest: on each new day of the chain, and again every six hours. A period is
 * followed to its end even if its cover has paid in full and is closed.
 * @param sold the most important first
 * @param now by the chain's clock
 * @returns whether one was due
 */
export async function publishNext(
  deps: PublisherDeps,
  sold: readonly Followed[],
  now: number,
  signal: AbortSignal,
): Promise<boolean> {
  const { database, site, clock, log, retryMs } = deps
  follow(deps, sold, now)
  const today = Math.floor(now / DAY)
  const row = database.get<Row>(
    'SELECT * FROM progress WHERE NOT is_over AND (day <> ? OR due_ms <= ?) ORDER BY day, due_ms, rowid LIMIT 1',
    today,
    Math.round(clock.nowMs()),
  )
  if (!row) return false
  const { path } = row
  const followed: Followed = JSON.parse(row.followed)
  const progress: Progress = { version: 1, checkedAt: now, hasFailed: false, lines: JSON.parse(row.lines) }
  let restMs = DAILY_RETRIES * retryMs
  function fail(message: string, error: unknown): void {
    progress.hasFailed = true
    restMs = Math.max(FAILURE_RETRIES * retryMs, retryAfterMs(error) ?? 0)
    log.info({ path, ...errorFields(error) }, message)
  }
  try {
    progress.lines = await measureProgress(deps, { ...followed, now, earlier: progress.lines })
  } catch (error) {
    fail('values for charts not measured, will retry', error)
  }
  const bytes = new TextEncoder().encode(JSON.stringify(progress))
  await site
    .write({ name: path, contentType: 'application/json', bytes }, signal)
    .catch((error: unknown) => fail('values for charts not published, will retry', error))
  const isOver = now >= row.ends_s + (progress.hasFailed ? LATE_SECONDS : 0)
  database.run(
    'UPDATE progress SET lines = ?, day = ?, due_ms = ?, is_over = ? WHERE path = ?',
    JSON.stringify(isOver ? [] : progress.lines),
    today,
    Math.round(clock.nowMs() + restMs),
    Number(isOver),
    path,
  )
  return true
}

function follow({ database, catalogue }: PublisherDeps, sold: readonly Followed[], now: number): void {
  const count = () => database.get<{ n: number }>('SELECT count(*) AS n FROM progress WHERE NOT is_over')?.n ?? 0
  for (const { feed, period } of sold.filter(one => one.period.from <= now).slice(0, MAX_PERIODS)) {
    const path = progressPath(period)
    if (database.get('SELECT 1 FROM progress WHERE path = ?', path)) continue
    // Closed covers, and those that larger ones have displaced, have as much room again.
    if (count() >= 2 * MAX_PERIODS) return
    const endsAt = Math.ceil(period.to + expectedWaitSeconds(catalogue, feed) + LATE_SECONDS)
    const followed = JSON.stringify({ feed, period })
    database.run('INSERT INTO progress (path, followed, ends_s) VALUES (?, ?, ?)', path, followed, endsAt)
  }
}
