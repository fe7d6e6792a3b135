/** Evidence of a window that is longer than its source remembers. */
import { inputError } from '@nexus/kit/errors'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import type { Catalogue } from './catalogue.ts'
import { collectedAt } from './collected-name.ts'
import type { CollectedAnswer } from './collection.ts'
import { findGapDeadline } from './expression.ts'
import { PLAN } from './feed-sources.ts'
import { MAX_INPUT_BYTES, tooLarge } from './limits.ts'
import { findNamedSource } from './named-sources.ts'
import { type HeldOptions, heldDocuments } from './revisions.ts'
import { type AskOptions, askSource, type HttpAccess, type SourceDocument } from './source-documents.ts'

/** An operator's receipt lists every input, in at most 64 kB. */
const MAX_INPUTS = 200
/** So many answers hold each moment, so an operator can miss all but one. */
const OVERLAP = 4

export interface Retention {
  /** The source keeps values for so long. */
  keptSeconds: number
  /** So far back it is asked. That is less, since addresses name whole days. */
  askedSeconds: number
  /** Operators collect once in each such part of unix time, and so at about the same moments. */
  stepSeconds: number
}

/** Null: the feed is read in one answer. That holds for plans, whose windows are a day, and for older parsers unless the operator says otherwise. */
export async function retentionOf(catalogue: Catalogue, feed: FeedSpec, access: HttpAccess): Promise<Retention | null> {
  const { adapter, codeHash } = feed.source
  const described = findNamedSource(catalogue, feed.source)?.service.retentionDays ?? null
  const days = access.retentionDays === undefined ? described : access.retentionDays
  if (days === null || adapter === PLAN) return null
  if (access.retentionDays === undefined && !(await catalogue.source(adapter, codeHash).loadRequest()).readsParts)
    return null
  const keptSeconds = days * DAY
  const askedSeconds = keptSeconds - Math.min(DAY, keptSeconds / OVERLAP)
  return { keptSeconds, askedSeconds, stepSeconds: Math.floor(askedSeconds / OVERLAP) }
}

/** The time of which an index needs data: values are final only once the source has gone on for `finalAfterDays`, and gaps at the feed's time. */
export const neededFor = (feed: FeedSpec, { from, to }: Window): Window => ({
  from,
  to: Math.max(
    to + (Number(feed.source.options['finalAfterDays']) || 0) * DAY,
    findGapDeadline(feed, { from, to }) ?? to,
  ),
})

/** All that the source has now. */
export async function askForAll(
  access: HttpAccess,
  { askedSeconds }: Retention,
  options: AskOptions,
): Promise<CollectedAnswer> {
  const to = Math.floor(options.clock.nowSeconds())
  const window = { from: Math.ceil(to - askedSeconds), to }
  return { ...window, documents: await askSource(access, window, options, { exact: true }) }
}

/** The documents of an answer, with its time in their names: parsers let the later answer replace the earlier. */
export function stamped({ to, documents }: CollectedAnswer): SourceDocument[] {
  return documents.map(document => ({ ...document, suffix: collectedAt(to) + document.suffix }))
}

/** The first part of `needed` that none of the periods holds. @param periods oldest first */
function gapIn(periods: readonly Window[], needed: Window): Window | null {
  let reached = needed.from
  for (const { from, to } of periods) {
    if (reached >= needed.to) break
    if (from > reached) return { from: reached, to: Math.min(from, needed.to) }
    reached = Math.max(reached, to)
  }
  return reached < needed.to ? { from: reached, to: needed.to } : null
}

/** Leaves out each answer that those before and after it make up for. */
function thinned(answers: readonly CollectedAnswer[], from: number): CollectedAnswer[] {
  const kept: CollectedAnswer[] = []
  for (const [n, answer] of answers.entries())
    if ((answers[n + 1]?.from ?? Infinity) > (kept.at(-1)?.to ?? from)) kept.push(answer)
  return kept
}

const sizeOf = (documents: readonly SourceDocument[]): number =>
  documents.reduce((sum, { bytes }) => sum + bytes.length, 0)

/**
 * The documents of a window: as the source gives them now, or, if it has forgotten a part, the collected answers and then its present one.
 * For a source that revises, its first final answer.
 * @throws NexusError `source-forgotten` if a part is in none of them: it would look like days without a value
 */
export async function documentsOverTime(
  access: HttpAccess,
  options: AskOptions & HeldOptions,
): Promise<readonly SourceDocument[]> {
  const { catalogue, feed, window, clock, collection, interactive, maxBytes = MAX_INPUT_BYTES } = options
  const retention = interactive ? null : await retentionOf(catalogue, feed, access)
  const now = Math.floor(clock.nowSeconds())
  if (retention === null) return (await heldDocuments(options)) ?? askSource(access, window, options)
  if (window.from >= now - retention.askedSeconds) return askSource(access, window, options)

  const [feedId, needed] = [feedIdOf(feed), neededFor(feed, window)]
  const present = { from: now - retention.askedSeconds, to: now }
  const collected = (collection?.list(feedId) ?? [])
    .filter(({ from, to }) => from < needed.to && needed.from < to && to < now)
    .flatMap(period => collection?.read(feedId, period) ?? [])
  const gap = gapIn([...collected, present], { from: window.from, to: Math.min(window.to, now) })
  const { dataset } = feed.source
  if (gap !== null) {
    if (window.from >= now - retention.keptSeconds) return askSource(access, window, options)
    const lost = `from ${formatUtcSeconds(gap.from)} to ${formatUtcSeconds(gap.to)}`
    const message = `${dataset} keeps values for ${retention.keptSeconds / DAY} days, and nothing was collected here ${lost}. Only operators that ran in that time can measure this window`
    throw inputError('source-forgotten', message, { dataset, ...gap })
  }
  const answers = [...collected]
  // Only as far as the index needs: a bad value after the window must not stop it.
  const rest = { from: present.from, to: window.to }
  if (rest.from < rest.to) answers.push({ ...present, documents: await askSource(access, rest, options) })
  else if (present.from < needed.to) answers.push(await askForAll(access, retention, options))
  const all = answers.flatMap(stamped)
  if (all.length <= MAX_INPUTS && sizeOf(all) <= maxBytes) return all
  const fewest = thinned(answers, window.from).flatMap(stamped)
  if (sizeOf(fewest) > maxBytes) throw tooLarge(`what was collected of ${dataset}`, sizeOf(fewest), maxBytes)
  if (fewest.length <= MAX_INPUTS) return fewest
  const message = `this window needs ${fewest.length} documents of ${dataset}, and a pack holds ${MAX_INPUTS}: use shorter windows`
  throw inputError('too-many-pages', message, { dataset })
}
