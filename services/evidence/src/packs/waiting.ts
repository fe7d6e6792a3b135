import { ExitCode, NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { IndexResult, Window } from '@nexus/kit/observation'
import { formatUtcSeconds } from '@nexus/kit/time'
import { parseInstant, SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import { findLastReport } from '../../../../oracles/sources/series/v5/absent.ts'
import type { Catalogue } from './catalogue.ts'
import { isCollected } from './collected-name.ts'
import { type Computed, type NamedInput, runCode } from './compute.ts'
import { isExpressionResult } from './expression.ts'
import { PLAN } from './feed-sources.ts'
import { isProvisional } from './provisional.ts'
import { settlingSeconds } from './source-delay.ts'

export interface WaitingInput {
  catalogue: Catalogue
  feed: FeedSpec
  window: Window
  /** `retrievedAt`: RFC 3339; null where nobody knows. */
  inputs: readonly (NamedInput & { retrievedAt: string | null; waitingFor?: readonly string[] })[]
  computed: Pick<Computed, 'dataset' | 'result'>
}

export interface Review {
  /**
   * Why the reading must not be sealed yet, one sentence a reason; empty when it can be. A source may still add to its answer, or an
   * event that does not count yet may change the index.
   */
  waitingFor: readonly string[]
  /** How the newest code reads these data otherwise, for a feed of older code. They never hold a reading back. */
  objections: readonly string[]
  /** The index is wrong by a known mistake of the feed's code. It is provisional for good: covers do not pay on it. */
  isWrong: boolean
}

/**
 * Looks at a reading before it is sealed. A cover is measured by the code that it was sold with, so newer code never stops its feed: it can
 * only make it wait for what is still to come, and for a limited time.
 */
export async function review(input: WaitingInput): Promise<Review> {
  const { result } = input.computed
  const own = [
    ...input.inputs.flatMap(({ waitingFor = [] }) => waitingFor),
    ...stillGrowing(input),
    ...stillAhead(input),
    ...openGaps(input),
    ...stillSilent(input),
    ...reasonsOf(result),
  ]
  if (own.length > 0 || result.index.scaled === null) return { waitingFor: own, objections: [], isWrong: false }
  return askNewerCode(input)
}

/** A model's reasons for giving no index. */
export const reasonsOf = (result: IndexResult): readonly string[] =>
  'waitingFor' in result && Array.isArray(result.waitingFor) ? result.waitingFor.map(String) : []

/**
 * So long after a window, newer code can make a feed of older code wait. Covers accept evidence for at least 180 days, of which it needs up to
 * 30 to become final, and 14 more if somebody disputes it.
 */
export const MAX_HOLD_SECONDS = 90 * SECONDS_PER_DAY

function stillGrowing(input: WaitingInput): string[] {
  const { catalogue, feed, window } = input
  const { dataset } = feed.source
  const settlesAfter = settlingSeconds(catalogue, feed)
  if (settlesAfter === 0) return []
  const settledAt = window.to + settlesAfter
  const earliest = asOfSeconds(input)
  if (earliest >= settledAt) return []
  const asOf = formatUtcSeconds(Math.floor(earliest))
  return [`${dataset} can still add to this window until ${formatUtcSeconds(settledAt)}; the answer is as of ${asOf}`]
}

/** A plan is also evaluated at moments after its window. Its model has no clock, so an index counts only once its moment has come. */
function stillAhead(input: WaitingInput): string[] {
  const { feed, window, computed } = input
  const { time, scaled } = computed.result.index
  if (feed.model !== PLAN || time === null || seconds(time) <= window.to || asOfSeconds(input) >= seconds(time))
    return []
  const at = formatUtcSeconds(seconds(time))
  const asOf = Math.floor(asOfSeconds(input))
  return [
    scaled === '0' ? `the rule has not held so far, and is evaluated until ${at}` : `the rule will hold at ${at}`,
    // Services measure a window only once it is over on the chain.
    ...(asOf < window.to
      ? [
          `the sources were read at ${formatUtcSeconds(asOf)}, before the window ended: a plan goes by this machine's clock, not the chain's`,
        ]
      : []),
  ]
}

/** The rule for gaps counts only for data that were obtained after the time that the feed states. */
function openGaps({ inputs, computed: { result } }: WaitingInput): string[] {
  if (!isExpressionResult(result) || result.notBefore === null) return []
  const { notBefore, range, quality } = result
  const isLate = ({ retrievedAt }: WaitingInput['inputs'][number]) =>
    retrievedAt === null || seconds(retrievedAt) >= notBefore
  // Of answers that were collected over time, only the last can be late.
  if (inputs.some(isLate) && inputs.every(input => isCollected(input.name) || isLate(input))) return []
  const unknown = quality.missingDays === 0 ? '' : ` (unknown values: ${quality.missingDays})`
  return [
    `the index can be from ${range.low ?? 'any low'} to ${range.high ?? 'any high'}${unknown}. The rule for gaps needs data as of ${formatUtcSeconds(notBefore)} or later`,
  ]
}

/** A source that leaves out its zeros must show that it has not stopped. To an expression, such silence is a gap. */
function stillSilent({ feed: { source }, window, computed }: WaitingInput): string[] {
  if (`${source.options['absent']}` !== '0') return []
  const last = findLastReport(computed.dataset)
  if (last !== undefined && seconds(last) >= window.from) return []
  return [
    `${source.dataset} has no row since this window began, so it may have stopped: its silence does not count as 0`,
  ]
}

/** When the source gave these data. Infinite if nobody knows: such evidence has level 0 and is never anchored, so there is nothing to protect. */
function asOfSeconds({ inputs, computed }: WaitingInput): number {
  const { generatedAt } = computed.dataset.coverage
  // of answers that were collected over time, the last one says how far the source had come
  const newest = inputs.some(({ name }) => isCollected(name)) ? inputs.slice(-1) : inputs
  const askedAt = generatedAt === null ? newest.map(({ retrievedAt }) => retrievedAt) : [generatedAt]
  return Math.min(...askedAt.flatMap(time => (time === null ? [] : [seconds(time)])))
}

const seconds = (time: string): number => (parseInstant(time) ?? Date.parse(time)) / 1000

async function askNewerCode(input: WaitingInput): Promise<Review> {
  const { catalogue, feed, window, inputs, computed } = input
  const [source, model] = [catalogue.source(feed.source.adapter), catalogue.model(feed.model)]
  const nothing: Review = { waitingFor: [], objections: [], isWrong: false }
  if (source.codeHash === feed.source.codeHash && model.codeHash === feed.modelCodeHash) return nothing
  const newest = `${model.id} ${model.version} with ${source.adapter} ${source.version}`
  const objects = (what: string): Review => ({ ...nothing, objections: [`${newest} ${what}`] })
  let newer: Computed
  try {
    newer = await runCode({ source, options: feed.source.options, model, params: feed.params, window, inputs })
  } catch (error) {
    if (!(error instanceof NexusError) || error.exitCode === ExitCode.bug) throw error
    return objects(`refuses these data: ${error.message}`)
  }
  const { index, quality } = newer.result
  const isEarly = isProvisional(newer.dataset, newer.result) && !isProvisional(computed.dataset, computed.result)
  const awaited = [
    ...reasonsOf(newer.result),
    ...(isEarly ? ['the source will still replace readings that decide the index'] : []),
  ]
  // A plan that waits pays after the flood. What newer code does not know of it is an objection.
  if (feed.model !== PLAN && awaited.length > 0 && asOfSeconds(input) < window.to + MAX_HOLD_SECONDS)
    return { ...nothing, waitingFor: awaited }
  if (index.scaled === null)
    return objects(`gives no index: ${[...reasonsOf(newer.result), ...quality.flags].join('; ')}`)
  const own = computed.result.index
  if (index.scaled === own.scaled) return nothing
  const doubt = objects(`gives ${index.value}, the code of this feed ${own.value}`)
  const mistakes = await mistakesIn(input, index.scaled)
  return { ...doubt, objections: [...doubt.objections, ...mistakes], isWrong: mistakes.length > 0 }
}

/** Known mistakes in the code of a feed that decide this index: with the newest code for all other parts, it is still not the newest one. */
async function mistakesIn({ catalogue, feed, window, inputs }: WaitingInput, newest: string): Promise<string[]> {
  const { adapter, codeHash, options } = feed.source
  const [source, model] = [catalogue.source(adapter, codeHash), catalogue.model(feed.model, feed.modelVersion)]
  const parts = [
    { name: adapter, part: source, code: { source, model: catalogue.model(feed.model) } },
    { name: feed.model, part: model, code: { source: catalogue.source(adapter), model } },
  ]
  const mistakes: string[] = []
  for (const { name, part, code } of parts) {
    if (part.mistake === null) continue
    try {
      const { result } = await runCode({ ...code, options, params: feed.params, window, inputs })
      const { scaled } = result.index
      if (scaled !== null && scaled !== newest)
        mistakes.push(
          `${name} ${part.version} is wrong here: ${part.mistake}. So this evidence stays provisional, and covers that want final evidence do not pay on it`,
        )
    } catch (error) {
      // an old part may not fit new ones
      if (!(error instanceof NexusError) || error.exitCode === ExitCode.bug) throw error
    }
  }
  return mistakes
}
