/** Takes one past period along the way of a reading: fetched, sealed by the observatory, judged by a relayer. Nothing is signed or sent. */
import { verifyPack } from '@nexus/evidence/aep/verify'
import { type Produced, produceAep } from '@nexus/evidence/observatory/produce'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { type Computed, computeIndex, type NamedInput, type ParseInputs } from '@nexus/evidence/packs/compute'
import { listDatasets, listSignedDatasets, PLAN } from '@nexus/evidence/packs/feed-sources'
import type { ReadStations } from '@nexus/evidence/packs/fetch'
import { failureIn, goneIn } from '@nexus/evidence/packs/plan-inputs'
import type { Sources } from '@nexus/evidence/packs/sources-config'
import { type EvaluateDeps, evaluate } from '@nexus/evidence/relayer/evaluate'
import { type Compute, createOwnReadings, type Obtain, obtainFrom } from '@nexus/evidence/relayer/own-reading'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, IndexResult, Window } from '@nexus/kit/observation'
import { systemClock } from '@nexus/runtime/service/clock'
import type { VariablesDataset } from '../../../../oracles/sources/variables/parse.ts'
import type { Product } from '../onchain/pools/product.ts'
import { backtestIndex } from './backtest-index.ts'
import { type Failed, failed } from './result.ts'

export interface Stage {
  catalogue: Catalogue
  parse: ParseInputs
  readStations: ReadStations
  feed: FeedSpec
  product: Pick<Product, 'minEql' | 'acceptsProvisional'>
  sources: Sources
  /** For a feed with a fallback: which of its two datasets is rehearsed. `sources` has an empty file for the other. */
  only: number | null
  /** Another source fills the gaps of this one. */
  hasStandIn?: boolean
}

export type Attempt =
  | { kind: 'passed'; value: string; conditions: readonly string[] | null; dataset: Dataset }
  /** No other period can make up for it. */
  | { kind: 'failed'; failure: Failed }
  /** The source answers, and has nothing for this period. */
  | { kind: 'empty' }
  /** The same for a gauge of a plan, whose other sources are sound. */
  | { kind: 'empty-gauge'; gauges: readonly string[] }
  /** This period gives no evidence, and an earlier one may. `dataset` is null if the source refused to give it. */
  | { kind: 'no-evidence'; failure: Failed; dataset: Dataset | null; isWaiting: boolean }

/** What services answer for a period that they do not have yet, or any more. */
const NO_SUCH_PERIOD: ReadonlySet<unknown> = new Set([400, 404, 410, 416, 422])

/** Obtains and parses the data as operators do. @param now the time at which they are asked for */
export async function readPeriod(stage: Stage, window: Window, now: number) {
  const { catalogue, feed, parse } = stage
  let inputs: Awaited<ReturnType<Obtain>> = []
  try {
    inputs = await obtainAt(stage, now)(feed, window)
    const source = catalogue.source(feed.source.adapter, feed.source.codeHash)
    const { dataset, read } = await parse({ source, options: feed.source.options, inputs })
    // The parser of a station with a fallback refuses nothing: it says why it has read nothing.
    const unread = stage.only === null || dataset.observations.length > 0 ? undefined : read[stage.only]?.understood
    if (unread?.match(/^not read|has ended/)) return { kind: 'failed', failure: failed('unreadable', unread) } as const
    const { series = [] }: Partial<VariablesDataset> = dataset
    const empty = series.find(({ problem }) => problem !== null)
    if (empty && inputs.every(({ bytes }) => bytes.length > 0))
      throw inputError('no-rows', `${empty.variable}: ${empty.problem}`)
    return { kind: 'read', inputs, dataset } as const
  } catch (caught) {
    const { code, message, details } = expected(caught)
    const failure = failed(code, message)
    if (NO_SUCH_PERIOD.has(details['status']) || code === 'source-forgotten')
      return { kind: 'no-evidence', failure, dataset: null, isWaiting: false } as const
    const isEmpty = (code === 'no-rows' || code === 'no-values') && (isOnStations(feed) || !inputs.some(hasDates))
    return isEmpty ? ({ kind: 'empty' } as const) : ({ kind: 'failed', failure } as const)
  }
}

/** Their records state the period that was asked for, also if it lies before their first reading. */
export const isOnStations = (feed: FeedSpec): boolean => listSignedDatasets(feed).length === listDatasets(feed).length

/** An answer with dates has rows, so it is the feed's description that misses them. */
const hasDates = ({ bytes }: NamedInput): boolean =>
  /(?<![\d.])(?:(?:19|20)\d\d|\d{10})/.test(new TextDecoder().decode(bytes))

export async function attemptPeriod(stage: Stage, window: Window, now: number): Promise<Attempt> {
  const { catalogue, feed, product } = stage
  const read = await readPeriod(stage, window, now)
  if (read.kind !== 'read') return read
  const { inputs, dataset } = read
  const noEvidence = (cause: string, reason: string, isWaiting = false): Attempt => ({
    kind: 'no-evidence',
    failure: failed(cause, reason),
    dataset,
    isWaiting,
  })
  let produced: Produced
  try {
    const [clock, compute] = [{ nowSeconds: () => now }, computeWith(stage)]
    produced = await produceAep({ catalogue, feed, window, sequence: 1, clock, compute, obtain: async () => inputs })
  } catch (caught) {
    const { code, message } = expected(caught)
    // A model may refuse a window that is shorter than the sold one. What else it refuses, it refuses in the sold season too.
    return /\bwindow\b/.test(message) ? noEvidence(code, message) : { kind: 'failed', failure: failed(code, message) }
  }
  const unknown = unknownConditions(feed, produced.result)
  if (unknown.length > 0) {
    const gauges = unknown.flatMap(flag => emptyGauge(feed, inputs, flag) ?? [])
    return gauges.length === unknown.length
      ? { kind: 'empty-gauge', gauges }
      : noEvidence('no-index', unknown.join('; '))
  }
  if (produced.kind === 'no-index') {
    const { waitingFor = [], result } = produced
    const reasons = waitingFor.length > 0 ? waitingFor : result.quality.flags
    return noEvidence('no-index', `operators get no index: ${reasons.join('; ')}`, waitingFor.length > 0)
  }
  const { eql, provisional } = produced.pack.claims
  const failure =
    (await compareWithBacktest(stage, window, inputs, produced.result)) ?? (await judge(stage, produced, now))
  if (failure) return { kind: 'failed', failure }
  if (provisional && !product.acceptsProvisional)
    return noEvidence('provisional', 'the evidence is provisional, and the terms pay only on final evidence', true)
  // Levels above 2 depend on the licence that operators state.
  if (eql < Math.min(product.minEql, 2))
    return noEvidence(
      'eql-out-of-reach',
      `the evidence has level ${eql}, and the terms pay from level ${product.minEql}`,
    )
  const { index, quality } = produced.result
  return { kind: 'passed', value: `${index.value}`, conditions: feed.model === PLAN ? quality.flags : null, dataset }
}

/** A rule can be decided while one of its sources is broken. */
const unknownConditions = ({ model }: FeedSpec, { quality }: IndexResult): string[] =>
  model === PLAN ? quality.flags.filter(flag => /^[^:]+: unknown/.test(flag)) : []

/** The gauge, if a condition is unknown only because that has no rows yet. */
function emptyGauge(feed: FeedSpec, inputs: readonly NamedInput[], flag: string): string | null {
  const name = /: unknown, since ([^:]+): the data have no rows$/.exec(flag)?.[1]
  const isGauge = listDatasets(feed).some(({ dataset, options }) => dataset === name && options['kind'] === 'gauge')
  const own = inputs.filter(input => input.name.split('.')[0] === name)
  return name !== undefined && isGauge && !own.some(hasDates) ? name : null
}

async function compareWithBacktest(
  stage: Stage,
  window: Window,
  inputs: readonly NamedInput[],
  { index }: IndexResult,
): Promise<Failed | null> {
  const differs = (text: string) =>
    failed('backtest-differs', `operators get ${index.value}, and the back-test of the same data ${text}`)
  try {
    const value = await backtestIndex({ ...stage, window, inputs })
    return value === index.value ? null : differs(`gets ${value ?? 'no index'}`)
  } catch (caught) {
    return differs(`refuses them: ${expected(caught).message}`)
  }
}

/** A rehearsal anchors nothing, so it sees a registry without anchors. */
const EMPTY_REGISTRY: EvaluateDeps['registry'] = {
  head: () => undefined,
  sync: async () => true,
  latestSequence: async () => 0,
  anchorsOfWindow: () => [],
  stateOf: async () => 'none',
}

/** A relayer checks the seal, asks the source itself, and computes the index from both copies. */
async function judge(stage: Stage, { pack, zip }: Produced & { kind: 'aep' }, now: number) {
  const refuses = (reasons: readonly string[]) =>
    failed('operators-differ', `operators would not sign the evidence: ${reasons.join('; ')}`)
  const broken = verifyPack(zip).checks.filter(({ ok }) => !ok)
  if (broken.length > 0) return refuses(broken.map(({ check, actual }) => `${check}: ${actual}`))
  const [{ catalogue }, compute] = [stage, computeWith(stage)]
  const readings = createOwnReadings({ catalogue, clock: clockAt(now), obtain: obtainAt(stage, now), compute })
  const deps = { catalogue, registry: EMPTY_REGISTRY, readings, compute, freshMs: 0 }
  const verdict = await evaluate(deps, pack, pack.files)
  if (verdict.kind === 'agrees') return null
  if (verdict.kind === 'not-now') return failed(verdict.error.code, verdict.error.message)
  return refuses(verdict.differences.map(({ check, mine, theirs }) => `${check} is ${theirs}, and asked again ${mine}`))
}

const clockAt = (now: number) => ({ ...systemClock, nowMs: () => now * 1000 })

const computeWith =
  ({ catalogue, parse }: Stage) =>
  (...[feed, window, inputs]: Parameters<Compute>): Promise<Computed> =>
    computeIndex({ catalogue, feed, window, inputs, parse })

/** Operators go on without a plan's source that fails or is gone. A sale must not. */
const obtainAt =
  ({ catalogue, feed, sources, readStations }: Stage, now: number): Obtain =>
  async (...asked) => {
    const inputs = await obtainFrom(catalogue, sources, clockAt(now), readStations)(...asked)
    const failure = feed.source.adapter === PLAN ? (failureIn(inputs) ?? goneIn(inputs)) : null
    if (failure) throw failure
    return inputs
  }

/** Bugs are thrown on. */
export function expected(error: unknown): NexusError {
  if (error instanceof NexusError && error.exitCode !== ExitCode.bug) return error
  throw error
}
