import type { Hex } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import { ReportFlag } from '@nexus/kit/report'
import { type Chain, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { AnchorRecord, Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { windowKey } from '@nexus/runtime/unpaid/events'
import { readDocument } from '../../aep/pack.ts'
import { isIndexFeed } from '../../indices/mark.ts'
import { findGapDeadline } from '../../packs/expression.ts'
import { listSignedDatasets } from '../../packs/feed-sources.ts'
import { MEDIAN } from '../../packs/median.ts'
import { toleranceAt } from '../../scope/feeds/tolerance.ts'
import { fitsCalendar, type Repeat } from '../../scope/repeats.ts'
import { signersOf } from '../committee.ts'
import { type EvaluateDeps, listInputs } from '../evaluate.ts'
import { withNearestValue } from '../median.ts'
import type { Compute, OwnReading, OwnReadings } from '../own-reading.ts'
import { withRecordsOf } from '../signed-records.ts'
import { openState, type PackRecord } from '../state.ts'
import type { AnyPackStore } from '../store.ts'
import { compareAnchor, isLive, MAX_SKEW_SECONDS } from './compare.ts'
import { judgeDrift, mayBeDropped } from './drift.ts'
import type { ListEditions } from './editions.ts'
import { openGapLedger } from './gaps.ts'
import { type Contradiction, openLedger } from './ledger.ts'
import { levelText } from './reason.ts'

export interface CheckerDeps {
  clock: Clock
  log: Log
  chain: Chain
  database: Store
  store: Pick<AnyPackStore, 'files'>
  registry: Pick<Registry, 'anchor' | 'configurationOf'>
  readings: OwnReadings
  operator: Hex
  /** How long a live source must contradict the evidence. */
  confirmMs: number
  /** The packs that the operator has checked by hand. */
  confirmed?: readonly Hex[] | undefined
  checkedElsewhere?: EvaluateDeps['checkedElsewhere']
  /** Whether this operator attests the feed. */
  isOurs(feedId: Hex): boolean
  /** Left out, it knows only the feeds of its packs, and serves them all. */
  feeds?: {
    /** Null if no such feed is published on chain. */
    read(feedId: Hex): Promise<FeedSpec | null>
    /** Whether this operator has the feed's code, and may read its sources. */
    isServed(feedId: Hex, feed: FeedSpec): boolean
    /** Whether its publisher says that it changes final data. */
    isRevised(feed: FeedSpec): Promise<boolean>
    listEditions?: ListEditions
    /** The operator's agreement, if it measures the feed in each period. */
    findRepeat?(feedId: Hex): Repeat | undefined
    /** Whether a cover is sold on an anchor's window, by a list that has every such sale. @throws if there is no such list */
    isSold?(anchor: AnchorRecord): Promise<boolean>
    /** Those that the configuration names. */
    listed: readonly Hex[] | undefined
    compute: Compute
    /** The highest evidence level that a reading supports. */
    maxLevel?(feed: FeedSpec, own: OwnReading): number
  }
}

/** Data that a publisher served within this time of an anchor are what its signers saw. */
const SAME_EDITION_SECONDS = 3_600
const MAX_PAUSE_MS = 600_000
/** After this, a pass acts on what it has found. The other anchors come first in the next one. */
const MAX_PASS_MS = 30_000

interface Attempts {
  firstAtMs: number
  nextAtMs: number
  anchoredAt?: number
  /** Why the last one gave no result. */
  failure?: string | undefined
  /** A cover was seen on its window. That stays so when the cover closes. */
  isSold?: boolean | undefined
  /** Why a true value does not confirm it yet. */
  windowDoubt?: string | undefined
}

/** Whether a pack has these fields of an anchor, and its provisional flag. */
const isStatedBy = (
  anchor: AnchorRecord,
  { report }: PackRecord,
  fields: readonly (keyof AnchorRecord & keyof PackRecord['report'])[],
): boolean =>
  anchor.provisional === ((report.flags & ReportFlag.provisional) !== 0) &&
  fields.every(field => report[field] === anchor[field])

/** Compares anchors with this operator's own data, until it agrees with them or is told to forget them. */
export function createChecker(deps: CheckerDeps) {
  const { clock, log, chain, database, store, registry, feeds } = deps
  const [ledger, state] = [openLedger(database), openState(database)]
  const gaps = openGapLedger(database)
  const forgotten = new Set<Hex>()
  const attempts = new Map<Hex, Attempts>()

  function forget(aepId: Hex): void {
    forgotten.add(aepId)
    attempts.delete(aepId)
  }

  function agree(aepId: Hex): void {
    ledger.agree(aepId)
    attempts.delete(aepId)
  }

  /** For an anchor whose value and level are true. */
  function confirm(aepId: Hex): void {
    const attempt = attempts.get(aepId)
    if (attempt?.windowDoubt) {
      attempt.failure = attempt.windowDoubt
      ledger.withdraw(aepId)
    } else agree(aepId)
  }

  /**
   * INV-REL-19: contracts read a repeating feed's newest anchor, so a true value of another window misleads them as a false one does.
   * @returns whether the anchor is contradicted for its window
   */
  async function judgeWindow(anchor: AnchorRecord, attempt: Attempts, now: number): Promise<boolean> {
    const { aepId, feedId } = anchor
    const repeat = feeds?.findRepeat?.(feedId)
    const before = ledger.contradiction(aepId)
    attempt.windowDoubt = undefined
    if (repeat && feeds?.isSold && !fitsCalendar(repeat, anchor)) {
      const problem = `its window is no ${repeat.period} of the feed`
      try {
        attempt.isSold ||= await feeds.isSold(anchor)
      } catch (error) {
        attempt.windowDoubt = `${problem}, which only a sold cover allows, and ${errorFields(error).error}`
        return before?.isOffPeriod === true
      }
      if (!attempt.isSold) {
        // An endpoint may still lack the sale, so a later look must find none either.
        const sinceMs = before?.isOffPeriod ? before.sinceMs : clock.nowMs()
        const isConfirmed = clock.nowMs() >= sinceMs + deps.confirmMs
        if (!isConfirmed) attempt.nextAtMs = Math.min(attempt.nextAtMs, sinceMs + deps.confirmMs)
        const [reason, verdict] = [
          `${problem}, and no cover is sold on it`,
          isConfirmed ? 'false' : 'suspected',
        ] as const
        ledger.contradict(aepId, { reason, dataAt: now, sinceMs, verdict, isOffPeriod: true })
        return true
      }
    }
    if (before?.isOffPeriod) ledger.withdraw(aepId)
    return false
  }

  /** The pack of an anchor, unless the report misstates it. */
  function findPack(anchor: AnchorRecord): PackRecord | undefined {
    const pack = state.pack(anchor.aepId)
    return pack && isStatedBy(anchor, pack, ['feedId', 'from', 'to', 'sequence', 'value', 'eql']) ? pack : undefined
  }

  /** A report has only a quorum's signatures, so it can lack that of an operator who accepted its pack. */
  function hasAccepted(anchor: AnchorRecord): boolean {
    const configuration = registry.configurationOf(anchor.configVersion)
    if (configuration && signersOf(configuration, anchor.signers).includes(deps.operator)) return true
    return findPack(anchor)?.state === 'accepted'
  }

  async function readFeedFromPacks(feedId: Hex): Promise<FeedSpec | undefined> {
    const packs = database.all<{ aep_id: Hex }>(
      `SELECT aep_id FROM packs WHERE feed_id = ? AND state != 'refused' ORDER BY position DESC LIMIT 4`,
      feedId,
    )
    for (const { aep_id } of packs) {
      const files = await store.files(aep_id)
      if (files) return readDocument(files, 'claims.json').feed
    }
    return undefined
  }

  /** Liars may show nobody their pack, and a feed need not be published. So either place serves, even if the other fails. */
  async function findFeed(feedId: Hex): Promise<FeedSpec | undefined> {
    let failure: unknown
    for (const read of [ledger.feed, feeds?.read, readFeedFromPacks])
      try {
        const feed = await read?.(feedId)
        if (feed) return feed
      } catch (error) {
        failure = error
      }
    if (failure) throw failure
    return undefined
  }

  /** The owner of a station may have shown the signers readings that it keeps from us. */
  async function addSignedRecords({ aepId, from, to }: AnchorRecord, feed: FeedSpec, own: OwnReading) {
    if (!feeds || listSignedDatasets(feed).length === 0) return own
    try {
      const files = await store.files(aepId)
      return files ? (await withRecordsOf(files, { own, compute: feeds.compute, feed, window: { from, to } })).own : own
    } catch (error) {
      log.warn({ aepId, ...errorFields(error) }, 'the records of an anchored pack cannot be read: own records count')
      return own
    }
  }

  /** Whether this operator has signed the same statement: for another chain, or in a pack that lost the race to this one. */
  async function hasSignedSame(anchor: AnchorRecord, anchoredAt: number): Promise<boolean> {
    const last = database.get<{ aep_id: Hex }>(
      `SELECT aep_id FROM packs WHERE feed_id = ? AND from_s = ? AND to_s = ? AND state = 'accepted'
       ORDER BY decided_at_ms DESC, position DESC LIMIT 1`,
      anchor.feedId,
      anchor.from,
      anchor.to,
    )
    // A copy of an anchored pack may bring back a value that was corrected.
    const rival = last && !registry.anchor(last.aep_id) ? state.pack(last.aep_id) : undefined
    const isFresh = (rival?.decidedAtMs ?? 0) / 1_000 >= anchoredAt - SAME_EDITION_SECONDS
    if (rival && isFresh && isStatedBy(anchor, rival, ['value', 'eql'])) return true
    return findPack(anchor) !== undefined && (await deps.checkedElsewhere?.(anchor.aepId)) !== undefined
  }

  /** INV-REL-19: another reading that the publisher really served, and that bears the anchor out. `failed`: it could not be asked. */
  async function findEdition(anchor: AnchorRecord, anchoredAt: number, feed: FeedSpec, own: OwnReading) {
    const { aepId, from, to } = anchor
    try {
      const period = { from: anchoredAt - SAME_EDITION_SECONDS, to: anchoredAt }
      const named = (await readClaims(anchor))?.observations.map(({ id }) => id) ?? []
      for await (const edition of feeds?.listEditions?.({ feed, window: { from, to }, own, period, named }) ?? [])
        if (compareAnchor(feed, { ...anchor, anchoredAt }, edition).kind === 'agrees') return edition
      return 'none'
    } catch (error) {
      log.warn({ aepId, ...errorFields(error) }, "the publisher's other versions cannot be read, will retry")
      return 'failed'
    }
  }

  async function readClaims(anchor: AnchorRecord) {
    const files = findPack(anchor) && (await store.files(anchor.aepId))
    return files ? readDocument(files, 'claims.json') : undefined
  }

  /** Our value, unless the anchor also claims more than our data bear out: an earlier time, or a higher level. */
  function findRevisedValue(anchor: AnchorRecord, feed: FeedSpec, own: OwnReading): string | undefined {
    const isSigned = !own.waitingFor?.length && anchor.eql <= findMaxLevel(anchor, feed, own)
    return (isSigned && own.result.index.scaled) || undefined
  }

  const findMaxLevel = (anchor: AnchorRecord, feed: FeedSpec, own: OwnReading): number =>
    Math.max(1, feeds?.maxLevel?.(feed, own) ?? anchor.eql)

  async function recomputePack(anchor: AnchorRecord, feed: FeedSpec) {
    try {
      const files = findPack(anchor) && (await store.files(anchor.aepId))
      return files && (await feeds?.compute(feed, { from: anchor.from, to: anchor.to }, listInputs(files)))
    } catch (error) {
      log.warn({ aepId: anchor.aepId, ...errorFields(error) }, 'an anchored pack cannot be computed: own data count')
      return undefined
    }
  }

  async function explainByGaps(anchor: AnchorRecord, anchoredAt: number, feed: FeedSpec, own: OwnReading) {
    if (isIndexFeed(feed) || anchoredAt + MAX_SKEW_SECONDS < (findGapDeadline(feed, anchor) ?? Infinity)) return 'no'
    gaps.note(feed, anchor, own)
    return gaps.explains(feed, anchor, own, await recomputePack(anchor, feed))
  }

  /** For an anchor with a true value. A level below ours pays nothing that silence would not, and a cap can demand it. */
  function judgeLevel(anchor: AnchorRecord, feed: FeedSpec, own: OwnReading, now: number): void {
    const eql = findMaxLevel(anchor, feed, own)
    const reason = levelText(eql, anchor.eql)
    if (anchor.eql <= eql) confirm(anchor.aepId)
    else ledger.contradict(anchor.aepId, { reason, dataAt: now, sinceMs: clock.nowMs(), verdict: 'overrated', eql })
  }

  async function readAnchoredAt(anchor: AnchorRecord, attempt: Attempts): Promise<number> {
    const blockNumber = BigInt(anchor.blockNumber)
    attempt.anchoredAt ??= Number((await readChain(() => chain.client.getBlock({ blockNumber }))).timestamp)
    return attempt.anchoredAt
  }

  async function judge(anchor: AnchorRecord, attempt: Attempts, feed: FeedSpec, own: OwnReading, now: number) {
    const { aepId, value, provisional } = anchor
    const anchoredAt = await readAnchoredAt(anchor, attempt)
    const signed = { value, flags: feed.model === MEDIAN ? (await readClaims(anchor))?.quality.flags : undefined }
    const merged = withNearestValue(feed, signed, await addSignedRecords(anchor, feed, own))
    if (!merged) {
      attempt.failure = 'it may rest on an API that gives this operator no value'
      if (ledger.contradiction(aepId)?.verdict === 'suspected') ledger.withdraw(aepId)
      return
    }
    // Its value was confirmed, whatever the publisher has changed since.
    if (ledger.contradiction(aepId)?.verdict === 'overrated') return judgeLevel(anchor, feed, merged, now)
    const found = compareAnchor(feed, { value, provisional, anchoredAt }, merged)
    attempt.failure = found.kind === 'unknown' ? found.reason : undefined
    if (found.kind === 'agrees') return judgeLevel(anchor, feed, merged, now)
    const isExplained = await explainByGaps(anchor, anchoredAt, feed, own)
    if (isExplained === 'yes') return judgeLevel(anchor, feed, merged, now)
    if (await hasSignedSame(anchor, anchoredAt)) return agree(aepId)
    if (found.kind === 'unknown') return
    const edition = await findEdition(anchor, anchoredAt, feed, own)
    if (typeof edition === 'object') return judgeLevel(anchor, feed, edition, now)
    const retrievedAt = Math.max(...own.inputs.map(input => Date.parse(input.retrievedAt) / 1_000))
    const before = ledger.contradiction(aepId)
    const { dataAt = Math.min(now, retrievedAt), sinceMs = clock.nowMs() } = before ?? {}
    const isLater = dataAt > anchoredAt + SAME_EDITION_SECONDS
    const isRevisable = isLater && (provisional || (await feeds?.isRevised(feed)) === true)
    const confirmAtMs = sinceMs + (isLive(own) || isRevisable ? deps.confirmMs : 0)
    const isConfirmed = clock.nowMs() >= confirmAtMs
    if (!isConfirmed) attempt.nextAtMs = Math.min(attempt.nextAtMs, confirmAtMs)
    const repeat = isLater ? feeds?.findRepeat?.(anchor.feedId) : undefined
    // Revisions of two APIs can have moved them further apart than a median's spread.
    const slack = repeat ? 2n * toleranceAt({ ...repeat, decimals: feed.decimals }, value) : 0n
    const { result } = (feed.model === MEDIAN && withNearestValue(feed, signed, own, slack)) || merged
    let drift = repeat && judgeDrift(repeat, value, result, before?.drift)
    if (repeat && drift === 'gone' && !mayBeDropped(repeat, anchor, merged.dataset, now)) drift = 'beyond'
    // The tolerance is for the value. It excuses no level that our data do not bear out.
    if (drift === 'within' && before?.drift !== drift && anchor.eql > findMaxLevel(anchor, feed, merged))
      drift = 'beyond'
    // Signers who hide or misstate their pack get no benefit of the doubt. After an outage, it takes a while to fetch it.
    const isPackShown = !isConfirmed || findPack(anchor)?.state === 'archived'
    let verdict: Contradiction['verdict'] = 'suspected'
    if (isLater && isExplained === 'perhaps' && drift !== 'beyond') verdict = 'filled'
    else if (found.kind === 'differs') {
      if (isRevisable && isPackShown) verdict = 'revised'
      else if (isConfirmed && edition === 'none') verdict = 'false'
    }
    const revised = verdict === 'revised' ? findRevisedValue(anchor, feed, merged) : undefined
    ledger.contradict(aepId, {
      reason: found.reason,
      dataAt,
      sinceMs,
      verdict,
      value: revised,
      ...(drift && { drift, isPackShown }),
    })
  }

  /** All copies and revisions of a window share one request to the source. */
  async function checkWindow(anchors: readonly AnchorRecord[], now: number): Promise<void> {
    let specification: Promise<FeedSpec | undefined> | undefined
    let reading: Promise<OwnReading> | undefined
    for (const anchor of anchors) {
      const { aepId, feedId, from, to } = anchor
      const nowMs = clock.nowMs()
      const attempt = attempts.get(aepId) ?? { firstAtMs: nowMs, nextAtMs: nowMs }
      attempt.nextAtMs = nowMs + Math.min(MAX_PAUSE_MS, (nowMs - attempt.firstAtMs) / 2)
      attempts.set(aepId, attempt)
      try {
        if (await judgeWindow(anchor, attempt, now)) continue
        specification ??= findFeed(feedId)
        const feed = await specification
        // Such as the feeds of payment committees. No cover pays on them, but a pack may still come.
        if (!feed)
          attempt.failure = feeds?.listed?.includes(feedId)
            ? 'its feed is not published, and no pack of it is here'
            : undefined
        else if (feeds?.isServed(feedId, feed) === false) forget(aepId)
        else if (isIndexFeed(feed)) {
          // A member's pack may have become final or void since.
          const own = await deps.readings.of(feed, { from, to }, 0, await readAnchoredAt(anchor, attempt))
          await judge(anchor, attempt, feed, own, now)
        } else {
          reading ??= deps.readings.of(feed, { from, to }, 0)
          await judge(anchor, attempt, feed, await reading, now)
        }
      } catch (error) {
        // Strangers write feeds, so even one that breaks its model must not stop the others.
        attempt.failure = errorFields(error).error
      }
      if (attempt.failure) log.info({ aepId, feedId, why: attempt.failure }, 'anchored evidence cannot be checked yet')
    }
  }

  return {
    forget,
    contradiction: ledger.contradiction,
    failure: (aepId: Hex) => (attempts.has(aepId) ? attempts.get(aepId)?.failure : 'others are checked first'),
    wasTried: (aepId: Hex) => attempts.has(aepId),
    /** The anchors that this operator has not agreed with, oldest first. It needs no request. */
    listUnconfirmed: (): AnchorRecord[] =>
      database.atomically(() =>
        ledger.unconfirmed().flatMap(aepId => {
          const anchor = forgotten.has(aepId) || deps.confirmed?.includes(aepId) ? undefined : registry.anchor(aepId)
          if (!anchor) return []
          if (hasAccepted(anchor)) agree(aepId)
          else if (deps.isOurs(anchor.feedId)) return anchor
          return []
        }),
      ),
    /** Checks those that are due: new ones in the given order, then those that have waited longest. @returns whether any was */
    async check(anchors: readonly AnchorRecord[], now: number, signal?: AbortSignal): Promise<boolean> {
      const startedAtMs = clock.nowMs()
      const dueAtMs = ({ aepId }: AnchorRecord) => attempts.get(aepId)?.nextAtMs ?? 0
      const due = anchors.filter(anchor => dueAtMs(anchor) <= startedAtMs).sort((a, b) => dueAtMs(a) - dueAtMs(b))
      for (const window of Map.groupBy(due, windowKey).values()) {
        signal?.throwIfAborted()
        await checkWindow(window, now)
        if (clock.nowMs() - startedAtMs > MAX_PASS_MS) break
      }
      return due.length > 0
    },
  }
}
