import { ExitCode, NexusError, tryAgainError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Params, Window } from '@nexus/kit/observation'
import { listMoments } from '../../../../oracles/models/plan/v2/moments.ts'
import { partsOf } from '../../../../oracles/shared/parts.ts'
import { askedSpan } from '../../../../oracles/sources/series/asked-span.ts'
import type { Catalogue } from './catalogue.ts'
import type { NamedInput } from './compute.ts'
import { refusalAsInputError } from './refusal.ts'

interface PlanInput extends NamedInput {
  url: string
  licence: string
  retrievedAt: string
}

interface PlanOptions {
  catalogue: Catalogue
  feed: FeedSpec
  window: Window
  sources?: { readonly [dataset: string]: { licence: string } } | undefined
  clock: { nowSeconds(): number }
}

/** Gets one source, as if it were the only dataset of the feed. */
type Obtain = (asked: { feed: FeedSpec; window: Window }) => Promise<{ inputs: readonly PlanInput[] }>

/** A source of a plan that gave no answer. It has no bytes, and conditions that need it are unknown. */
interface FailedInput extends PlanInput {
  failure: NexusError
}

/** Failures of the service. Others, such as an address that is not listed, are the operator's to mend. */
export const OF_SERVICE: ReadonlySet<string> = new Set([
  'source-unavailable',
  'source-refused',
  'source-forgotten',
  'input-too-large',
])

/**
 * Each source of a plan is an input with its name. One that fails does not stop the others: a rule that has a value without it has the
 * same value with it, so nobody gains by calling a source down.
 * @throws NexusError what `obtain` throws, if no source answers
 */
export async function obtainPlan(options: PlanOptions, obtain: Obtain): Promise<{ inputs: readonly PlanInput[] }> {
  const { feed } = options
  const obtained = await Promise.all(
    [...partsOf(feed.source.options)].map(async ([dataset, { kind, ...own }]) => {
      const isWidened = kind !== 'forecast' && feed.modelVersion !== '1.0.0'
      const asked = {
        feed: { ...feed, source: { ...feed.source, dataset, options: own } },
        window: isWidened ? neededWindow(options, dataset, own) : options.window,
      }
      try {
        return (await obtain(asked)).inputs
      } catch (error) {
        if (!(error instanceof NexusError) || !OF_SERVICE.has(error.code)) throw error
        return [failedInput({ ...options, ...asked }, error)]
      }
    }),
  )
  const inputs = obtained.flat()
  const [first] = inputs
  if (first && hasFailed(first) && inputs.every(hasFailed)) throw first.failure
  return { inputs }
}

function failedInput({ feed, catalogue, sources, clock }: PlanOptions, failure: NexusError): FailedInput {
  const { adapter, dataset, options } = feed.source
  return {
    name: `${dataset}${catalogue.source(adapter).extension}`,
    bytes: new Uint8Array(),
    url: `${failure.details['url'] ?? options['address'] ?? dataset}`,
    licence: (sources?.[dataset] ?? catalogue.dataset(dataset)).licence,
    retrievedAt: new Date(clock.nowSeconds() * 1000).toISOString(),
    failure,
  }
}

const hasFailed = (input: PlanInput): input is FailedInput => 'failure' in input

/**
 * Why a plan has no index, if that may be a source's failure. It never passes a `Retry-After` on: one service must not be able to keep
 * the others from being asked.
 */
export function failureIn(inputs: readonly PlanInput[]): NexusError | null {
  const failures = inputs.filter(hasFailed).map(({ failure }) => failure)
  if (failures.length === 0) return null
  const message = failures.map(failure => failure.message).join('; ')
  const refused = failures.find(({ exitCode }) => exitCode !== ExitCode.tryAgain)
  return failures.length === 1 && refused ? refused : tryAgainError('source-unavailable', message)
}

/** The answer for the first document that is gone, with its address and status. Operators take it as a source that says nothing. */
export const goneIn = (inputs: readonly (NamedInput & { gone?: NexusError })[]): NexusError | null =>
  inputs.find(({ gone }) => gone)?.gone ?? null

/** The time that the conditions on a source look at, with the reading of the last moment itself. */
function neededWindow({ feed, window, clock }: PlanOptions, source: string, options: Params): Window {
  const conditions = [...partsOf(feed.params).values()].filter(condition => condition['source'] === source)
  try {
    const last = listMoments(feed.params, window).at(-1) ?? window.to
    // A margin would move `{issue}` once the day has passed, so only an address without it gets one.
    const now = `${options['address']}`.includes('{issue') ? {} : { nowSeconds: clock.nowSeconds() }
    const spans = conditions.flatMap(params =>
      [window.to, last].map(to => askedSpan({ params, options, window: { from: window.from, to }, ...now })),
    )
    const lastsSeconds = 60 * Math.max(0, ...conditions.map(({ lastsMinutes }) => Number(lastsMinutes) || 0))
    return {
      from: Math.min(window.from, ...spans.map(({ from }) => from)) - lastsSeconds,
      to: Math.max(last + 1, ...spans.map(({ to }) => to)),
    }
  } catch (error) {
    throw refusalAsInputError(error)
  }
}
