import { partsOf } from '../../../shared/parts.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Coverage, Dataset, Observation, Params } from '../../../types.ts'
import { type Page, requireAllPages } from '../../series/v3/pages.ts'
import { merge as mergeSeries, parse as parseSeries } from '../../series/v3/parse.ts'
import { KINDS, type Kind } from '../dataset.ts'
import { parseStatements } from '../statements.ts'
import type { PlanDataset, SourceReading } from './dataset.ts'
import { parseWarnings } from './warnings.ts'

type Read = ReadDataset & { readonly doubt?: string | null; readonly page?: Page }

/** One input: a source's answer, or one page of it. */
export interface PlanInput extends ReadDataset {
  readonly source: string
  readonly kind: Kind
  /** As the reader of its kind gave it, or why that cannot be used. */
  readonly read: Read | string
}

const READERS: { readonly [kind in Kind]: (bytes: Uint8Array, options: Params, name: string) => Read } = {
  forecast: parseSeries,
  gauge: parseSeries,
  warning: parseWarnings,
  decision: parseStatements,
}
const NOTHING: Coverage = { from: null, to: null, generatedAt: null, truncated: false }

/**
 * One input of a plan. A source that gave no answer has no bytes. That, or an answer that is not what the plan says, is no error:
 * conditions that need the source are unknown.
 * @param name of the input; the text before its first dot names the source
 * @throws Refusal if the plan has no such source
 */
export function parse(bytes: Uint8Array, options: Params, name = ''): PlanInput {
  const [stem = ''] = name.split('.')
  const sources = partsOf(options)
  // a long window is asked for in parts, which are numbered
  const source = sources.has(stem) ? stem : stem.replace(/-\d+$/, '')
  const own = sources.get(source)
  if (own === undefined) throw new Refusal('unknown-input', `the plan has no source "${excerpt(source)}"`)
  const { kind: said, ...rest } = own
  const kind = KINDS.find(known => known === said)
  if (kind === undefined) throw new Refusal('bad-param', `${source}.kind must be one of ${KINDS.join(', ')}`)
  const read = bytes.length === 0 ? 'there is no such document' : orProblem(() => READERS[kind](bytes, rest, name))
  const understood = `${source}: ${typeof read === 'string' ? read : read.understood}`
  return {
    observations: typeof read === 'string' ? [] : read.observations,
    coverage: NOTHING,
    understood,
    source,
    kind,
    read,
  }
}

function orProblem<T>(work: () => T): T | string {
  try {
    return work()
  } catch (error) {
    if (error instanceof Refusal) return error.message
    throw error
  }
}

/** All sources of a plan together. A source counts only if all its pages can be read. */
export function merge(datasets: readonly Dataset[]): PlanDataset {
  const inputs = datasets as readonly PlanInput[] // they come from `parse`
  const readings: [string, SourceReading][] = []
  const observations: Observation[][] = []
  for (const [source, kind] of new Map(inputs.map(input => [input.source, input.kind]))) {
    const pages = inputs.filter(input => input.source === source).map(({ read }) => read)
    const read = pages.flatMap(page => (typeof page === 'string' ? [] : [page]))
    const join = kind === 'forecast' || kind === 'gauge' ? mergeSeries : joinLists
    const whole = pages.find(page => typeof page === 'string') ?? orProblem(() => join(read))
    if (typeof whole === 'string') {
      readings.push([source, { kind, coverage: NOTHING, problem: whole }])
      continue
    }
    const lacking =
      kind === 'warning'
        ? orProblem(() =>
            requireAllPages(
              read.flatMap(({ page }) => page ?? []),
              0,
            ),
          )
        : null
    const doubt =
      read.find(page => typeof page.doubt === 'string')?.doubt ?? (typeof lacking === 'string' ? lacking : null)
    readings.push([source, { kind, coverage: whole.coverage, problem: null, doubt }])
    observations.push(
      whole.observations.map(one => ({ ...one, id: `${source} ${one.id}`, attributes: { ...one.attributes, source } })),
    )
  }
  return { observations: observations.flat(), coverage: NOTHING, readings: Object.fromEntries(readings) }
}

const joinLists = (pages: readonly Dataset[]): Dataset => ({
  observations: [...new Map(pages.flatMap(page => page.observations).map(one => [one.id, one])).values()],
  coverage: NOTHING,
})
