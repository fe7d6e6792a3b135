/**
 * Holds each cumulative reading to the first final answer of its source (INV-REL-20). A cover pays its highest reading, so whoever
 * could have a window read again would choose among the editions of the source.
 */
import { tryAgainError } from '@nexus/kit/errors'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import type { AnchorRecord, Registry } from '@nexus/runtime/evidence-registry/registry'
import { isIndexFeed } from '../../indices/mark.ts'
import type { Catalogue } from '../../packs/catalogue.ts'
import type { Computed, NamedInput } from '../../packs/compute.ts'
import { findSeasonEnd, isExpressionResult, isInterim, knowsSeason, paysMore } from '../../packs/expression.ts'
import { listSignedDatasets } from '../../packs/feed-sources.ts'
import type { ObtainedInput } from '../../packs/fetch.ts'
import { isProvisional } from '../../packs/provisional.ts'
import { HOLD_DAYS, isAllRevising, MAX_WAIT_DAYS } from '../../packs/revisions.ts'
import { sourceDelaySeconds } from '../../packs/source-delay.ts'
import { review } from '../../packs/waiting.ts'
import type { AnswerStore, FirstAnswer, Season } from './answer-store.ts'

/** Gauges sign each reading once, and an index over rails is read as of its anchor. Neither has editions. */
export const holdsFirstAnswers = (feed: FeedSpec): boolean =>
  knowsSeason(feed) && !isIndexFeed(feed) && listSignedDatasets(feed).length === 0

/** So long after an earlier window, its answer counts even if the data stop short of its end. Publishers add a day during the next. */
export const answerDueSeconds = (catalogue: Catalogue, feed: FeedSpec): number =>
  sourceDelaySeconds(catalogue, feed) + DAY

/** Until when an answer may hold up a payout. Operators who hold different ones would otherwise never sign the closing reading. */
export const waitsUntil = ({ readAt }: FirstAnswer, seasonEnd: number): number =>
  Math.min(readAt + HOLD_DAYS * DAY, seasonEnd + MAX_WAIT_DAYS * DAY)

export interface FirstAnswersDeps<T extends ObtainedInput> {
  catalogue: Catalogue
  store: AnswerStore
  registry: Pick<Registry, 'head' | 'anchorsWithin' | 'stateOf'>
  /** Asks the source now. */
  obtain(feed: FeedSpec, window: Window): Promise<readonly T[]>
  compute(feed: FeedSpec, window: Window, inputs: readonly NamedInput[]): Promise<Pick<Computed, 'dataset' | 'result'>>
}

/** Each method takes a feed that `holdsFirstAnswers`, and throws a NexusError if the source or the chain fails. */
export interface FirstAnswers<T extends ObtainedInput> {
  /** Returns the inputs that count for a window. Their `waitingFor` says why they must not be sealed or signed yet. */
  obtain(feed: FeedSpec, window: Window): Promise<readonly T[]>
  /** Asks the source unless a window has its answer. @returns whether it has one now */
  collect(feed: FeedSpec, window: Window): Promise<boolean>
}

const withReason = <T extends ObtainedInput>(inputs: readonly T[], reason: string): T[] =>
  inputs.map((input, n) => (n === 0 ? { ...input, waitingFor: [...(input.waitingFor ?? []), reason] } : input))

export function createFirstAnswers<T extends ObtainedInput>(deps: FirstAnswersDeps<T>): FirstAnswers<T> {
  const { catalogue, store, registry } = deps
  let writing: Promise<unknown> = Promise.resolve()

  /** The collector and a request can read a window at the same time. One write follows the other, so only the first is kept. */
  function write(work: () => Promise<void>): Promise<void> {
    const done = writing.then(work)
    writing = done.catch(() => {}) // its caller gets the error
    return done
  }

  /** A window that was passed over is read from the answer of the next one, which has all its days. */
  function findAnswer(feed: FeedSpec, season: Season, window: Window): FirstAnswer | undefined {
    return store.list(season).find(({ to }) => to === window.to || (to > window.to && isInterim(feed, window)))
  }

  /** A dispute is how a table is corrected, so a void pack ends the answers. Not so where the terms say that the first one counts. */
  async function listStanding(feed: FeedSpec, season: Season, seasonEnd: number): Promise<AnchorRecord[]> {
    const standing: AnchorRecord[] = []
    for (const anchor of registry.anchorsWithin(season.feedId, season.from, seasonEnd)) {
      if (anchor.from !== season.from || anchor.provisional) continue
      if ((await registry.stateOf(anchor.aepId)) !== 'void') standing.push(anchor)
      else if (!(await isAllRevising(catalogue, feed))) await write(() => store.resetFor(season, anchor.aepId))
    }
    return standing
  }

  /** Asks the source, and keeps its answer if that is final. @returns the present inputs */
  async function ask(feed: FeedSpec, season: Season, window: Window, now: number): Promise<readonly T[]> {
    const inputs = await deps.obtain(feed, window)
    const computed = await deps.compute(feed, window, inputs)
    const { dataset, result } = computed
    if (result.index.scaled === null || isProvisional(dataset, result)) return inputs
    if ((await review({ catalogue, feed, window, inputs, computed })).waitingFor.length > 0) return inputs
    const dueAt = window.to + answerDueSeconds(catalogue, feed)
    if (isInterim(feed, window) && isExpressionResult(result) && !result.isReached && now < dueAt)
      return withReason(
        inputs,
        `the data do not reach the window's end, and are awaited until ${formatUtcSeconds(dueAt)}`,
      )
    const answer = { to: window.to, readAt: now, value: BigInt(result.index.scaled) }
    await write(async () => {
      if (!findAnswer(feed, season, window)) await store.add(season, answer, inputs)
    })
    return inputs
  }

  async function look(feed: FeedSpec, window: Window) {
    const now = registry.head()?.timestamp
    if (now === undefined) throw tryAgainError('chain-unavailable', 'the chain has not answered yet')
    const [season, seasonEnd] = [{ feedId: feedIdOf(feed), from: window.from }, findSeasonEnd(feed, window)]
    const standing = await listStanding(feed, season, seasonEnd)
    const present = findAnswer(feed, season, window) ? undefined : await ask(feed, season, window, now)
    return { now, season, seasonEnd, standing, present, answer: findAnswer(feed, season, window) }
  }

  return {
    collect: async (feed, window) => (await look(feed, window)).answer !== undefined,
    async obtain(feed, window) {
      const { now, season, seasonEnd, standing, present, answer } = await look(feed, window)
      const isHeld = answer && (window.to < seasonEnd || now < waitsUntil(answer, seasonEnd))
      if (!isHeld) return present ?? deps.obtain(feed, window)
      const inputs = store.read<T>(season, answer)
      // No window is signed before a later one that stands. So after a revision downwards, this one would shut out the higher one.
      const higher = store
        .list(season)
        .filter(one => one.to < window.to && now < waitsUntil(one, seasonEnd))
        .filter(one => standing.every(({ to }) => to < one.to))
        .findLast(one => paysMore(feed, one.value, [answer.value, ...standing.map(({ value }) => value)]))
      if (!higher) return inputs
      const [end, until] = [higher.to, waitsUntil(higher, seasonEnd)].map(formatUtcSeconds)
      return withReason(inputs, `the reading that ends at ${end} pays more, and its anchor is awaited until ${until}`)
    },
  }
}
