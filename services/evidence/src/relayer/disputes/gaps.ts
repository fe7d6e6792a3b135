/**
 * Tells a gap that the publisher filled late from one that signers invented. Afterwards the source shows the same in both cases, so
 * each operator notes what it has at the time that the feed states.
 */
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Observation, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { windowKey } from '@nexus/runtime/unpaid/events'
import { knownValue } from '../../aep/leaves.ts'
import { isIndexFeed } from '../../indices/mark.ts'
import { findGapDeadline, isExpressionResult } from '../../packs/expression.ts'
import type { Wanted } from '../../scope/collector.ts'
import type { OwnReading, OwnReadings } from '../own-reading.ts'
import { dataTime } from './compare.ts'

/** A snapshot that is no older than this at the deadline shows what the source had then. */
const FRESH_SECONDS = 3_600
/** Feeds wait up to 150 days, and evidence is accepted for some months more. */
const KEEP_SECONDS = 2 * 365 * DAY
const WATCH_AFTER_SECONDS = 30 * DAY
/** Strangers can sell any number of covers. The largest sums come first. */
const MAX_WINDOWS = 1_000

type Reading = Pick<OwnReading, 'dataset' | 'result'>

interface Snapshot {
  /** Of the data, in unix seconds. */
  at: number
  scaled: string | null
  hasGaps: boolean
  keys: string[]
}

const needsGapRule = ({ result }: Reading): boolean => isExpressionResult(result) && result.notBefore !== null

function listUsed({ dataset, result }: Reading): Observation[] {
  const used = new Set(result.used)
  return dataset.observations.filter(({ id }) => used.has(id))
}

/** Of an incomplete day, our copy may have more. */
function isBorneOut(theirs: Observation, ours: Observation | undefined): boolean {
  if (ours?.unit !== theirs.unit) return false
  if (theirs.value !== null) return theirs.value === ours.value
  return Number(knownValue(theirs)) <= Number(knownValue(ours) ?? -Infinity)
}

/** In the key of an incomplete day, between its ID and its lower bound. */
const AT_LEAST = ' ≥ '

/** The source's own value also stands for that of its fallback, which is then not read. */
const listKeys = (reading: Reading): string[] =>
  listUsed(reading).flatMap(({ id, time, value, attributes }) => {
    if (value === null) return `${id}${AT_LEAST}${attributes['atLeast']}`
    const period = `fallback of ${attributes['variable'] ?? ''} ${time}`
    return attributes['fallback'] === true ? [period] : [period, id]
  })

/** For each season, the last snapshot before its deadline and the first after it. */
export function openGapLedger(store: Store) {
  function read(feed: FeedSpec, { from, to }: Window, side: 'before' | 'after'): Snapshot | undefined {
    const row = store.get<{ snapshot: string }>(
      'SELECT snapshot FROM gap_snapshots WHERE feed_id = ? AND from_s = ? AND to_s = ? AND side = ?',
      feedIdOf(feed),
      from,
      to,
      side,
    )
    return row && JSON.parse(row.snapshot)
  }

  return {
    /** @returns whether later snapshots can add nothing */
    note(feed: FeedSpec, window: Window, own: OwnReading): boolean {
      const [deadline, at] = [findGapDeadline(feed, window), dataTime(own)]
      if (deadline === null) return true
      const snapshot: Snapshot = {
        at,
        scaled: own.result.index.scaled,
        hasGaps: needsGapRule(own),
        keys: listKeys(own),
      }
      store.run(
        `INSERT OR ${at < deadline ? 'REPLACE' : 'IGNORE'} INTO gap_snapshots VALUES (?, ?, ?, ?, ?)`,
        feedIdOf(feed),
        window.from,
        window.to,
        at < deadline ? 'before' : 'after',
        JSON.stringify(snapshot),
      )
      store.run('DELETE FROM gap_snapshots WHERE to_s < ?', Math.floor(at) - KEEP_SECONDS)
      return at >= deadline || !snapshot.hasGaps
    },

    /**
     * Whether gaps explain an anchor from after the deadline that our data contradict now. `perhaps`: we have no snapshot of that time.
     * @param pack what the inputs of its pack give, if we have them
     */
    explains(
      feed: FeedSpec,
      anchor: Window & { value: bigint },
      own: Reading,
      pack: Reading | undefined,
    ): 'yes' | 'no' | 'perhaps' {
      const before = read(feed, anchor, 'before')
      const isFresh = before && before.at >= (findGapDeadline(feed, anchor) ?? Infinity) - FRESH_SECONDS
      const proofs = [isFresh ? before : undefined, read(feed, anchor, 'after')].flatMap(one =>
        one?.hasGaps ? [one] : [],
      )
      if (proofs.some(({ scaled }) => scaled === `${anchor.value}`)) return 'yes'
      if (!pack || !needsGapRule(pack) || pack.result.index.scaled !== `${anchor.value}`) return 'no'

      const ours = new Map(own.dataset.observations.map(one => [one.id, one]))
      if (listUsed(pack).some(one => !isBorneOut(one, ours.get(one.id)))) return 'no'
      const theirs = new Set(listKeys(pack))
      const bounds = new Map(listUsed(pack).map(one => [one.id, Number(knownValue(one) ?? -Infinity)]))
      function isKept(key: string): boolean {
        const [id = key, bound] = key.split(AT_LEAST)
        return theirs.has(key) || theirs.has(id) || (bounds.get(id) ?? -Infinity) >= Number(bound ?? Infinity)
      }
      const hidesNothing = ({ hasGaps, keys }: Snapshot) => hasGaps && keys.every(isKept)
      if (before && !hidesNothing(before)) return 'no'
      return proofs.some(hidesNothing) ? 'yes' : 'perhaps'
    },
  }
}

export interface GapWatchDeps {
  database: Store
  readings: OwnReadings
  clock: Pick<Clock, 'nowMs'>
  log: Log
}

/** @returns a step that takes the snapshots which are due: one a day, and more near the deadline. It never fails. */
export function watchGaps({ database, readings, clock, log }: GapWatchDeps) {
  const ledger = openGapLedger(database)
  let dueAt = new Map<string, number>()

  /** @returns when to look again, in unix seconds */
  async function look({ from, to, feedId, feed: readFeed }: Wanted, now: number): Promise<number> {
    const window = { from, to }
    try {
      const feed = await readFeed()
      const deadline = feed && findGapDeadline(feed, window)
      // The registry itself says what the members of an index had at any time.
      if (!feed || isIndexFeed(feed) || deadline === null || now > deadline + WATCH_AFTER_SECONDS) return Infinity
      if (ledger.note(feed, window, await readings.of(feed, window, 0))) return Infinity
      const next = [deadline - FRESH_SECONDS / 2, deadline].find(time => time > now) ?? now + FRESH_SECONDS
      return Math.min(now + DAY, next)
    } catch (error) {
      log.warn({ feedId, from, to, ...errorFields(error) }, 'gaps of a season not noted, will retry')
      return now + FRESH_SECONDS / 6
    }
  }

  return async (wanted: readonly Wanted[], signal?: AbortSignal): Promise<void> => {
    const next: typeof dueAt = new Map()
    let watched = 0
    for (const period of wanted) {
      if (signal?.aborted || watched >= MAX_WINDOWS) break
      const [key, now] = [windowKey(period), clock.nowMs() / 1_000]
      if (next.has(key)) continue
      const due = dueAt.get(key) ?? period.to
      next.set(key, now < due ? due : await look(period, now))
      if (now >= period.to && next.get(key) !== Infinity) watched++
    }
    dueAt = next
  }
}
