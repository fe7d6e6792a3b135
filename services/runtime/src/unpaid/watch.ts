import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import { DAY_MS, HOUR } from '@nexus/kit/time'
import { clearAlarm, raiseAlarm } from '../alarms/alarms.ts'
import type { Chain, Head } from '../chain/chain.ts'
import { idleMsOf, type Poller } from '../chain/polling.ts'
import type { Store } from '../database/sqlite.ts'
import type { Registry } from '../evidence-registry/registry.ts'
import { scheduleRoutine } from '../node/shared-reads.ts'
import { hasWindow } from '../pools/windows.ts'
import { createBatchReader } from '../rpc/batch-reader.ts'
import type { Clock } from '../service/clock.ts'
import { errorFields, type Log } from '../service/log.ts'
import type { Metrics } from '../service/metrics.ts'
import { coverIdText, poolContractsOf } from './config.ts'
import type { SoldWindow } from './cover.ts'
import { type EventsOptions, openCoverEvents, RECENT_BLOCKS } from './events.ts'
import { lateEvidence, lateText, watchLateEvidence } from './late-evidence.ts'
import { createOldestFinder, type Found } from './oldest.ts'
import type { FeedWindow } from './rereads.ts'

/** As `/ready` shows it. */
export interface Unpaid {
  /** For how long the contracts would have paid the cover that waits longest; 0 if none waits, and null if that is not known. */
  oldestUnpaidSeconds: number | null
  /** The same as a sentence, with the reason where it is not known. */
  unpaid: string
}

export interface UnpaidDeps {
  chain: Chain
  store: Store
  registry: Pick<Registry, 'anchorsWithin' | 'missing' | 'configuration'>
  /** The service's own looks at the chain. */
  looks: Pick<Poller, 'failure'>
  clock: Clock
  log: Log
  metrics: Metrics
  /** The seconds that the sources of a feed take after a window. Its evidence is not late before. */
  readWait?(feedId: Hex): Promise<number>
  /** Told of the covers that the contracts' state calls open. */
  onOpen?(open: Found['open']): void
}

export interface UnpaidWatch {
  /** Checks at this head if it is time for that. It never fails, and nobody has to wait for it. */
  look(head: Head): Promise<void>
  /**
   * The windows of all open covers. A cover is sold before its window starts, so a list of the time `since` has every cover that had
   * started by then. It checks at this head if its last list is older.
   * @throws NexusError `covers-unknown`, retryable
   */
  sold(head: Head, since: number): Promise<readonly SoldWindow[]>
  /** Whether a cover that `sold` no longer lists was sold on this window. Call it after `sold`. @throws NexusError retryable */
  wasSold(head: Head, window: FeedWindow): Promise<boolean>
  status(): Unpaid
  /** Says that covers could not be checked, where that is so. */
  problems(): string[]
  stop(): Promise<void>
}

const UNPAID = 'covers-not-paid'
const UNCHECKED = 'covers-not-checked'
/** Looks of a service at rest between two checks. */
const LOOKS_A_CHECK = 4.5
const MIN_PAUSE_MS = 5_000
/** All that a check keeps is read anew every day, or less often with more sold windows than this. */
const WINDOWS_A_DAY = 5_000

const spanOf = (seconds: number) =>
  seconds < 2 * HOUR ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / HOUR)} h`

/** Shows the age of the oldest cover that is due and unpaid. It relies on nothing that the service has paid or planned. */
export function watchUnpaid(deps: UnpaidDeps, contracts: EventsOptions): UnpaidWatch {
  const { chain, store, registry, looks, clock, log, metrics } = deps
  const pools = poolContractsOf(contracts)
  const isNamed = Boolean(contracts.policyBook ?? contracts.covers ?? pools[0])
  const stopping = new AbortController()
  const events = openCoverEvents(chain, store, contracts, stopping.signal)
  const idleMs = idleMsOf(chain.config)
  const restMs = Math.max(MIN_PAUSE_MS, LOOKS_A_CHECK * idleMs)
  const newFinder = () => createOldestFinder({ chain, events, anchors: registry, contracts })
  let finder = { find: newFinder(), madeAtMs: clock.nowMs() }
  let last: { found: Found; head: Head; atMs: number } | undefined
  let failure: string | undefined
  let running: Promise<void> | undefined
  let nextAtMs = 0
  let sureAtMs = clock.nowMs()
  let search = { atMs: 0, waitMs: idleMs }

  const late = watchLateEvidence()
  const waits = new Map<Hex, number>()
  const lateNow = () => (last ? lateEvidence(last.found.sold, last.head.timestamp, contracts.assets, waits) : [])

  /** Only for covers that would be late. A feed that cannot be read excuses nothing, and is read again at the next check. */
  async function readWaits({ sold }: Found, now: number): Promise<void> {
    const overdue = new Set(lateEvidence(sold, now, contracts.assets).map(({ coverId }) => coverId))
    for (const feedId of new Set(sold.filter(({ coverId }) => overdue.has(coverId)).map(one => one.feedId)))
      try {
        if (deps.readWait && !waits.has(feedId)) waits.set(feedId, await deps.readWait(feedId))
      } catch (error) {
        log.debug({ feedId, ...errorFields(error) }, 'the delay of a feed could not be read')
      }
  }

  async function find(head: Head, { isAfresh }: { isAfresh: boolean }): Promise<Found> {
    stopping.signal.throwIfAborted()
    const maxAgeMs = DAY_MS * Math.max(1, (last?.found.sold.length ?? 0) / WINDOWS_A_DAY)
    if (isAfresh || clock.nowMs() - finder.madeAtMs > maxAgeMs) finder = { find: newFinder(), madeAtMs: clock.nowMs() }
    const found = await finder.find(head)
    // An endpoint without old events would make a contract seem to have no pools. The first committee is older than any cover.
    if (registry.configuration() && !events.ids(contracts.registry, 'committee').includes('1'))
      found.doubts.push('the endpoint does not give the oldest events')
    return found
  }

  /** Reads the last blocks again. Now and then it goes further and further back, until the events explain the contracts' state. */
  async function searchEvents(head: Head): Promise<Found> {
    const { fromBlock } = contracts
    const newest = Number(head.number)
    const oldest = clock.nowMs() >= search.atMs ? fromBlock : newest
    await events.sync(newest, RECENT_BLOCKS)
    let found = await find(head, { isAfresh: true })
    for (let to = newest, blocks = RECENT_BLOCKS; found.doubts.length > 0 && to >= oldest; blocks *= 8) {
      const from = to - blocks + 1
      if (to < newest) await events.add(from, to)
      if (found.surplus.length > 0) for (const one of pools) await events.addGifts(from, to, found.surplus, one)
      found = await find(head, { isAfresh: false })
      to = from - 1
    }
    if (oldest < newest) search = { atMs: clock.nowMs() + search.waitMs, waitMs: Math.min(DAY_MS, 8 * search.waitMs) }
    return found
  }

  async function check(head: Head): Promise<void> {
    await events.sync(Number(head.number), last ? 0 : RECENT_BLOCKS)
    let found = await find(head, { isAfresh: false })
    if (found.doubts.length > 0) found = await searchEvents(head)
    else if (found.refusals.length > 0) found = await find(head, { isAfresh: true }) // it may have kept a closed cover
    if (found.doubts.length === 0) search = { atMs: 0, waitMs: idleMs }
    await readWaits(found, head.timestamp)
    last = { found, head, atMs: clock.nowMs() }
    deps.onOpen?.(found.open)
  }

  /** Why a cover may wait that is not shown. */
  function doubt(): string | undefined {
    if (!isNamed) return 'the configuration names no contract of covers'
    if (looks.failure() !== undefined) return 'the chain cannot be read'
    if (failure !== undefined || !last) return failure ?? 'the first check has not ended'
    const sinceMs = clock.nowMs() - last.atMs
    if (sinceMs > 3 * restMs + 60_000) return `the last check was ${spanOf(sinceMs / 1_000)} ago`
    const [missing] = registry.missing()
    return last.found.doubts[0] ?? last.found.refusals[0] ?? (missing && `the endpoint has not given ${missing}`)
  }

  function status(): Unpaid {
    const [why, oldest] = [doubt(), last?.found.oldest]
    const [unmeasured] = lateNow()
    if (!last || !oldest)
      return why === undefined
        ? { oldestUnpaidSeconds: 0, unpaid: unmeasured ? lateText(unmeasured) : 'no cover is due and unpaid' }
        : { oldestUnpaidSeconds: null, unpaid: `unpaid covers could not be checked: ${why}` }
    const seconds = last.head.timestamp - oldest.since
    const id = coverIdText(contracts, oldest.contract, oldest.id)
    const unpaid = `cover ${id} of ${oldest.contract} is due and unpaid for ${spanOf(seconds)}`
    return { oldestUnpaidSeconds: seconds, unpaid }
  }

  function raiseAlarms(): void {
    const [why, subject] = [doubt(), contracts.registry]
    const { oldestUnpaidSeconds: seconds, unpaid } = status()
    const hours = Math.floor((seconds ?? 0) / HOUR)
    if (hours > 0) {
      const message = `${unpaid}`
      const { contract = '0x', id = 0n } = last?.found.oldest ?? {}
      const details = { coverId: coverIdText(contracts, contract, id), policyId: `${id}`, hours }
      raiseAlarm({ code: UNPAID, subject, message, details })
    } else if (seconds !== null) clearAlarm(UNPAID, subject)
    late.raise(lateNow())
    if (why === undefined) sureAtMs = clock.nowMs()
    const message = `unpaid covers could not be checked for an hour: ${why}`
    if (clock.nowMs() - sureAtMs < HOUR * 1_000) clearAlarm(UNCHECKED, subject)
    else raiseAlarm({ code: UNCHECKED, subject, message })
  }

  async function look(head: Head): Promise<void> {
    const beganMs = clock.nowMs()
    try {
      await check(head)
      failure = undefined
    } catch (error) {
      if (stopping.signal.aborted) return
      failure = errorFields(error).error
      log.warn(errorFields(error), 'unpaid covers could not be checked')
    }
    const isUrgent = failure !== undefined || last?.found.oldest !== undefined
    nextAtMs = isUrgent ? beganMs + Math.max(MIN_PAUSE_MS, idleMs / 2) : scheduleRoutine(restMs, beganMs)
    raiseAlarms()
  }

  function lookOnce(head: Head): Promise<void> {
    running ??= look(head).finally(() => {
      running = undefined
    })
    return running
  }

  metrics.gauge(
    'oldest_unpaid_seconds',
    'For how long the contracts would have paid the oldest open cover; NaN if that could not be checked.',
    [],
    () => status().oldestUnpaidSeconds ?? Number.NaN,
  )
  return {
    status,
    problems() {
      const why = isNamed && (last || failure) && looks.failure() === undefined && doubt()
      return why ? [`unpaid covers could not be checked: ${why}`] : []
    },
    async look(head) {
      if (!isNamed || stopping.signal.aborted || clock.nowMs() < nextAtMs) return
      await lookOnce(head)
    },
    async sold(head, since) {
      if (!isNamed) return []
      const isOld = () => !last || last.head.timestamp < Math.min(since, head.timestamp)
      if (isOld()) await running // it may be of an older head
      if (isOld()) await lookOnce(head)
      if (last && !isOld()) return last.found.sold
      throw tryAgainError(
        'covers-unknown',
        `the sold covers could not be read: ${failure ?? 'the check has not ended'}`,
      )
    },
    async wasSold(head, window) {
      const reader = createBatchReader(chain, head)
      const covers = (last?.found.closed ?? []).filter(({ from, to }) => from <= window.from && window.to <= to)
      const terms = await Promise.all(covers.map(cover => cover.readTerms(reader)))
      return terms.some(({ products }) => products.some(one => one.feedId === window.feedId && hasWindow(one, window)))
    },
    async stop() {
      stopping.abort()
      await running
      late.raise([])
      for (const code of [UNPAID, UNCHECKED]) clearAlarm(code, contracts.registry)
    },
  }
}
