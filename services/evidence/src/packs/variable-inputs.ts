/** The inputs of a feed of variables: each variable and each fallback is obtained as a dataset of its own. */
import { ExitCode, NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { FALLBACK } from '../../../../oracles/sources/variables/names.ts'
import type { Catalogue } from './catalogue.ts'
import { type NamedInput, parseInputs } from './compute.ts'
import { listSignedDatasets, readableAlone, splitFeed } from './feed-sources.ts'
import { MEDIAN } from './median.ts'
import { OF_SERVICE } from './plan-inputs.ts'
import { expectedWaitSeconds, gapSeconds, OUTAGE_DAYS } from './source-delay.ts'

interface Asked {
  catalogue: Catalogue
  feed: FeedSpec
  window: Window
  clock: { nowSeconds(): number }
}

interface Obtainer<Input> {
  obtain(part: FeedSpec): Promise<readonly Input[]>
  /** The input without bytes that stands for a failure. */
  empty(part: FeedSpec, failure: NexusError): Input
}

/**
 * A failed request is no gap, so it is tried again. If the other source of the variable has answered, there are three exceptions: a
 * document that is gone, a fallback that cannot count yet, and a service that still fails long after its data were due.
 * @throws NexusError what `obtain` throws
 */
export async function obtainVariables<Input extends NamedInput>(
  { catalogue, feed, window, clock }: Asked,
  { obtain, empty }: Obtainer<Input>,
): Promise<Input[]> {
  if (feed.model === MEDIAN) return obtainApis({ catalogue, feed }, { obtain, empty })
  const answers = new Map<string, { part: FeedSpec; answer: readonly Input[] | NexusError }>()
  for (const part of splitFeed(feed)) {
    const answer = await obtain(part).catch((error: unknown) => {
      if (error instanceof NexusError && OF_SERVICE.has(error.code)) return error
      throw error
    })
    answers.set(`${part.source.options['part']}`, { part, answer })
  }
  const waited = clock.nowSeconds() - window.to
  // A fallback checks a lone gauge at once.
  const isEarly = waited < gapSeconds(feed) - DAY && listSignedDatasets(feed).length === 0
  const isOver = waited >= expectedWaitSeconds(catalogue, feed) + OUTAGE_DAYS * DAY
  return [...answers].flatMap(([name, { part, answer }]) => {
    if (!(answer instanceof NexusError)) return answer
    // Other operators may have collected what this one has missed.
    if (answer.code === 'source-forgotten' || part.source.options['reader'] === 'stations') throw answer
    const isFallback = name.endsWith(FALLBACK)
    const other = answers.get(isFallback ? name.slice(0, -FALLBACK.length) : name + FALLBACK)?.answer
    const isGone = [404, 410].includes(Number(answer.details['status']))
    if (Array.isArray(other) && (isOver || isGone || (isFallback && isEarly))) return [empty(part, answer)]
    throw answer
  })
}

/** A median feed goes on without one API that fails, or whose answer cannot be read. @throws NexusError the first of two failures */
async function obtainApis<Input extends NamedInput>(
  { catalogue, feed }: Pick<Asked, 'catalogue' | 'feed'>,
  { obtain, empty }: Obtainer<Input>,
): Promise<Input[]> {
  const source = catalogue.source(feed.source.adapter, feed.source.codeHash)
  const all: Input[] = []
  let failure: NexusError | undefined
  for (const part of splitFeed(feed))
    try {
      const inputs = await obtain(part)
      await parseInputs({ source, options: readableAlone(part.source).options, inputs })
      all.push(...inputs)
    } catch (error) {
      if (!(error instanceof NexusError) || error.exitCode === ExitCode.bug) throw error
      if (failure) throw failure
      failure = error
      all.push(empty(part, error))
    }
  return all
}
