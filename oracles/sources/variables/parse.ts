import { spanOf } from '../../models/series/periods.ts'
import { partsOf } from '../../shared/parts.ts'
import type { ReadDataset } from '../../shared/reading.ts'
import { excerpt, Refusal } from '../../shared/refusal.ts'
import type { Coverage, Dataset, Observation, Params } from '../../types.ts'
import { merge as mergeTables, parse as parseRain } from '../csv/v6/parse.ts'
import { parse as parseGhcn } from '../ghcn-daily/v2/parse.ts'
import { parse as parseLevels } from '../river-csv/v4/parse.ts'
import { byTime } from '../series/v3/merge.ts'
import { findLastReport } from '../series/v5/absent.ts'
import { merge as mergeSeries, parse as parseSeries } from '../series/v5/parse.ts'
import { parse as parseTemperatures } from '../temperature-csv/v4/parse.ts'
import { parse as parseYields } from '../yield-csv/v4/parse.ts'
import { parseGauges } from './gauges.ts'
import { FALLBACK, findInputPart } from './names.ts'
import { parseStorms } from './storms.ts'
import { tolerating } from './tables.ts'

interface Reader {
  parse(bytes: Uint8Array, options: Params, name: string): ReadDataset
  merge(datasets: readonly Dataset[]): Dataset
}

const READERS: ReadonlyMap<string, Reader> = new Map([
  ['series', { parse: parseSeries, merge: mergeSeries }],
  ['csv', { parse: tolerating(parseRain), merge: mergeTables }],
  ['temperature-csv', { parse: tolerating(parseTemperatures), merge: mergeTables }],
  ['river-csv', { parse: tolerating(parseLevels), merge: mergeTables }],
  ['yield-csv', { parse: tolerating(parseYields), merge: mergeTables }],
  ['ghcn-daily', { parse: parseGhcn, merge: mergeTables }],
  ['stations', { parse: parseGauges, merge: mergeTables }],
  ['storms', { parse: parseStorms, merge: mergeTables }],
])
const NOTHING: Coverage = { from: null, to: null, generatedAt: null, truncated: false }
/** The source has answered that it has nothing. */
const EMPTY = 'no-rows'

interface Input extends ReadDataset {
  part: string
  /** All that the feed names. */
  parts: readonly string[]
  reader: string
  read: Dataset | Refusal
}

export interface VariablesDataset extends Dataset {
  /** One for each part. `problem` says why it has no observations. */
  series: readonly { variable: string; isFallback: boolean; coverage: Coverage; problem: string | null }[]
}

function findReader(name: string): Reader {
  const reader = READERS.get(name)
  if (reader !== undefined) return reader
  throw new Refusal('bad-param', `unknown reader "${excerpt(name)}"; use one of: ${[...READERS.keys()].join(', ')}`)
}

function orRefusal<T>(work: () => T): T | Refusal {
  try {
    return work()
  } catch (error) {
    if (error instanceof Refusal && !['bad-param', 'unknown-param'].includes(error.code)) return error
    throw error
  }
}

/**
 * One input of a variable or of its fallback, by `standards/series.md`. A document that is gone has no bytes.
 * @param name begins with its part, such as `rain.txt` or `rain-fallback.txt`
 * @throws Refusal
 */
export function parse(bytes: Uint8Array, options: Params, name = ''): Input {
  const all = partsOf(options)
  const [part, parts] = [findInputPart(name), [...all.keys()].sort()]
  const settings = all.get(part)
  if (settings === undefined)
    throw new Refusal('unknown-input', `the name "${excerpt(name)}" must begin with one of: ${parts.join(', ')}`)
  const { reader, dataset: _, ...own } = settings
  const read =
    bytes.length === 0
      ? new Refusal(EMPTY, 'there is no such document')
      : orRefusal(() => findReader(`${reader}`).parse(bytes, own, name))
  const understood = `${part}: ${read instanceof Refusal ? `not read: ${read.message}` : read.understood}`
  const observations = read instanceof Refusal ? [] : read.observations
  return { observations, coverage: NOTHING, understood, part, parts, reader: `${reader}`, read }
}

/** The final values of all variables. @throws Refusal if a variable cannot be read, and no fallback stands in for it */
export function merge(datasets: readonly Dataset[]): VariablesDataset {
  const inputs = datasets as readonly Input[] // they come from `parse`
  const parts = new Map(inputs[0]?.parts.map(part => [part, mergePart(part, inputs)]))
  const series = [...parts].map(([part, read]) => {
    const isFallback = part.endsWith(FALLBACK)
    const variable = isFallback ? part.slice(0, -FALLBACK.length) : part
    if (!(read instanceof Refusal)) return { variable, isFallback, coverage: read.coverage, problem: null }
    const other = parts.get(isFallback ? variable : part + FALLBACK)
    if (read.code !== EMPTY && (other === undefined || other instanceof Refusal))
      throw new Refusal(read.code, `${part}: ${read.message}`, read.details)
    return { variable, isFallback, coverage: NOTHING, problem: read.message }
  })
  return {
    observations: [...parts]
      .flatMap(([part, read]) => (read instanceof Refusal ? [] : labelFinal(part, read)))
      .sort(byTime),
    coverage: intersect(series.filter(({ isFallback }) => !isFallback).map(({ coverage }) => coverage)),
    series,
  }
}

function mergePart(part: string, inputs: readonly Input[]): Dataset | Refusal {
  const own = inputs.filter(input => input.part === part)
  if (own[0] === undefined) throw new Refusal('no-input', `there is no input for ${excerpt(part)}`)
  const reader = findReader(own[0].reader)
  const pages = own.flatMap(({ read }) => (read instanceof Refusal ? [] : [read]))
  return own.find(({ read }) => read instanceof Refusal)?.read ?? orRefusal(() => reader.merge(pages))
}

function labelFinal(part: string, { observations, coverage }: Dataset): Observation[] {
  const labels = part.endsWith(FALLBACK)
    ? { variable: part.slice(0, -FALLBACK.length), fallback: true }
    : { variable: part }
  const { to } = coverage
  const lastReport = findLastReport({ observations, coverage }) ?? ''
  // Comparing texts spares most rows the parsing of their time.
  const lastMonth = to?.slice(0, 7) ?? ''
  return observations
    .filter(({ time }) => time < lastMonth || (to !== null && spanOf(time).from < spanOf(to).from))
    .map(one => (one.quality === 'absent' && one.time > lastReport ? { ...one, value: null } : one))
    .map(one => ({ ...one, id: `${part} ${one.id}`, attributes: { ...one.attributes, ...labels } }))
}

/** The time that all cover. */
function intersect(coverages: readonly Coverage[]): Coverage {
  const sorted = (end: 'from' | 'to' | 'generatedAt') => {
    const times = coverages.flatMap(coverage => coverage[end] ?? [])
    return times.length < coverages.length ? [] : times.sort((a, b) => spanOf(a).from - spanOf(b).from)
  }
  return {
    from: sorted('from').at(-1) ?? null,
    to: sorted('to')[0] ?? null,
    generatedAt: sorted('generatedAt')[0] ?? null,
    truncated: coverages.some(({ truncated }) => truncated),
  }
}
