/** What a rehearsal found, and what follows from it. Browsers can use this file. */

import { ExitCode } from '@nexus/kit/errors'
import type { Params } from '@nexus/kit/observation'
import { printable } from '@nexus/kit/printable'
import { Refusal } from '@nexus/kit/refusal'
import { byInput, type Remedy } from '@nexus/kit/remedies'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { periodText, type RehearsalStatement } from '../terms/offer-document.ts'

/**
 * Where operators read a dataset: its URL, or the content of their file. For field stations, the URLs of their receivers.
 * Null says that the source has no past yet.
 */
export type RehearsalSource = string | Uint8Array | readonly string[] | null

/** The measurements on which a price or a plan's thresholds rest. */
export interface PricedHistory {
  dataset: string
  /** The content of the file. */
  data: string | Uint8Array
  /** Only for these feeds, as when each place asks one service for other coordinates. Default: all that read the dataset. */
  feedIds?: readonly string[] | undefined
  /** How the file is read. Default: as the feed reads its source. */
  reader?: { adapter: string; options: Params; codeHash?: string | undefined } | undefined
  /** Fails the rehearsal if the source shares no value with this history. Default: it passes with a warning. */
  requireOverlap?: boolean | undefined
}

export interface Passed {
  status: 'passed'
  /** The period, in unix seconds. Its end is excluded. */
  windowStartsAt: number
  windowEndsAt: number
  /** The index on which operators and back-test agree, as decimal text. */
  value: string
  /** `file`: a file stood in for at least one source, so nobody was asked for it. */
  data: RehearsalStatement['data']
  /** The source has less than the cover needs. If it forgets, operators must collect its data as time passes. */
  isShorter: boolean
  /** Where the data end, in unix seconds, if that is years ago. */
  stoppedAt?: number
  /** How many values the source shares with the priced history. All of them agree. Absent if there is no other history than the source. */
  sharedValues?: number
  /** For a plan: what each condition gave, such as `high: 7.5, does not hold`. */
  conditions?: readonly string[]
}

export interface NotRehearsed {
  status: 'not-rehearsed'
  reason: string
}

export interface Failed {
  status: 'failed'
  /** Such as `no-source`, `source-unavailable`, `no-index` or `backtest-differs`. */
  cause: string
  reason: string
}

export type Outcome = (Passed | NotRehearsed | Failed) & {
  /** One sentence for each priced history, or variable of one, that shares no value with the source. */
  notCompared?: readonly string[]
}

/** A feed with a fallback has one for each of its two datasets. */
export type FeedRehearsal = Outcome & { part: number; feedId: Hex; dataset: string }

export interface Rehearsal {
  /** That of its worst feed. */
  status: Outcome['status']
  feeds: FeedRehearsal[]
}

export const failed = (cause: string, reason: string): Failed => ({ status: 'failed', cause, reason })
export const notRehearsed = (reason: string): NotRehearsed => ({ status: 'not-rehearsed', reason })

export function summarise(feeds: FeedRehearsal[]): Rehearsal {
  const worst = (['failed', 'not-rehearsed'] as const).find(status => feeds.some(feed => feed.status === status))
  return { status: worst ?? 'passed', feeds }
}

/** For the offer's document. Null unless every feed has passed. */
export function toStatement({ status, feeds }: Rehearsal): RehearsalStatement | null {
  if (status !== 'passed') return null
  const passed = feeds.filter(feed => feed.status === 'passed')
  return {
    from: formatUtcSeconds(Math.min(...passed.map(feed => feed.windowStartsAt))),
    to: formatUtcSeconds(Math.max(...passed.map(feed => feed.windowEndsAt))),
    data: passed.some(({ data }) => data === 'file') ? 'file' : 'service',
  }
}

export const windowText = (from: number, to: number): string =>
  periodText({ from: formatUtcSeconds(from), to: formatUtcSeconds(to) })

/** One line for each feed. */
export function rehearsalLines({ feeds }: Rehearsal): string[] {
  const isBasket = feeds.some(({ part }) => part > 0)
  return feeds.map(feed => printable(`${isBasket ? `part ${feed.part}, ` : ''}${feed.dataset}: ${outcomeText(feed)}`))
}

function outcomeText(outcome: Outcome): string {
  if (outcome.status === 'failed') return outcome.reason
  if (outcome.status === 'not-rehearsed') return `not rehearsed: ${outcome.reason}`
  const { windowStartsAt, windowEndsAt, data, value, isShorter, sharedValues, conditions } = outcome
  const history = sharedValues
    ? `; ${sharedValues} values agree with the priced history`
    : sharedValues === 0 || data === 'service'
      ? '; not compared with a priced history'
      : ''
  const why = conditions ? ` (${conditions.join('; ')})` : ''
  const advice = isShorter ? '. The cover is longer: if the source forgets, operators must collect its data' : ''
  return `operators and back-test both give ${value} for ${windowText(windowStartsAt, windowEndsAt)}, from the ${data}${why}${history}${advice}`
}

/** One line for each plan whose rule held in its rehearsal. A source in another unit does that, and so does a real flood. */
export const wouldHavePaidLines = (rehearsals: readonly Rehearsal[]): string[] =>
  rehearsals.flatMap(({ feeds }, offer) =>
    feeds.flatMap(feed =>
      feed.status === 'passed' && feed.conditions && feed.value === '1'
        ? printable(
            `Offer ${offer} would have paid for ${windowText(feed.windowStartsAt, feed.windowEndsAt)}: ${feed.conditions.join('; ')}. ` +
              'Unless that was a real event, it will pay on its first day: check the units and thresholds',
          )
        : [],
    ),
  )

/** One line for each source whose data ended years ago. */
export function stoppedLines(rehearsals: readonly Rehearsal[]): string[] {
  const lines = rehearsals
    .flatMap(({ feeds }) => feeds)
    .flatMap(feed =>
      feed.status === 'passed' && feed.stoppedAt !== undefined
        ? `The source ${feed.dataset} seems to have stopped: its data end on ${formatUtcSeconds(feed.stoppedAt - 1).slice(0, 10)}. Unless operators get newer data, its covers cannot pay`
        : [],
    )
  return [...new Set(lines)].map(printable)
}

/** One line for each priced history that could not be compared with its source. */
export const notComparedLines = (rehearsals: readonly Rehearsal[]): string[] =>
  [...new Set(rehearsals.flatMap(({ feeds }) => feeds.flatMap(feed => feed.notCompared ?? [])))].map(printable)

/** One line for each feed that failed. */
const failureLines = (rehearsals: readonly Rehearsal[]): string[] =>
  rehearsals.flatMap((rehearsal, offer) =>
    rehearsalLines(rehearsal).flatMap((line, n) =>
      rehearsal.feeds[n]?.status === 'failed' ? `offer ${offer}, ${line}` : [],
    ),
  )

const MAX_NAMED = 5

function remedyOf(causes: readonly (string | null | undefined)[]): Remedy {
  if (causes.includes('login-needed')) return { ...byInput('name its file with', 'login'), when: 'you have a login' }
  return causes.some(cause => cause?.startsWith('history-'))
    ? { name: 'step', value: 'priceAgain', when: 'the source and its unit are right' }
    : { name: 'nameSource', value: true, when: 'the terms are right' }
}

/** @param rehearsals one for each offer @throws NexusError `rehearsal-failed`; exit 75 if only services were out of reach */
export function requireNoFailure(
  rehearsals: readonly Rehearsal[],
  heading = 'the rehearsal failed, so the pool was not opened:',
): void {
  const lines = failureLines(rehearsals)
  if (lines.length === 0) return
  const failures = rehearsals.flatMap(({ feeds }) => feeds.filter(feed => feed.status === 'failed'))
  const causes = [...new Set(failures.map(({ cause }) => cause))]
  const mayPass = causes.every(cause => cause === 'source-unavailable' || cause === 'receiver-unreachable')
  const more = lines.length > MAX_NAMED ? [`and ${lines.length - MAX_NAMED} more`] : []
  const exitCode = mayPass ? ExitCode.tryAgain : ExitCode.verification
  throw new Refusal(
    'rehearsal-failed',
    [heading, ...lines.slice(0, MAX_NAMED), ...more].join('\n'),
    { causes, rehearsals },
    { exitCode, remedies: [remedyOf(causes)] },
  )
}
