import { spanOf } from '../../../models/series/periods.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Dataset, Observation, Params } from '../../../types.ts'
import { byTime } from '../v3/merge.ts'
import { idOf } from '../v3/observations.ts'
import { merge as mergeSeries, parse as parseSeries } from '../v3/parse.ts'
import { readVariables } from './variables.ts'

export { recognises } from '../v3/parse.ts'

type Variable = readonly [name: string, series: Dataset]

interface Input extends ReadDataset {
  variables?: readonly Variable[]
}

/** As version 2.0.0. With `variables`, it reads several series from one input, each as a place of its own. @throws Refusal */
export function parse(bytes: Uint8Array, { variables: text, ...shared }: Params, name = ''): Input {
  if (text === undefined || text === null) return parseSeries(bytes, shared, name)
  const variables = readVariables(`${text}`, shared).map(
    ([variable, options]) => [variable, parseSeries(bytes, options, name)] as const,
  )
  return {
    observations: joinObservations(variables),
    coverage: { from: null, to: null, generatedAt: null, truncated: true },
    understood: variables.map(([variable, { understood }]) => `${variable}: ${understood}`).join('; '),
    variables,
  }
}

/** Several variables reach only as far as the one that lags most. @throws Refusal */
export function merge(datasets: readonly Dataset[]): Dataset {
  const parts = (datasets as readonly Input[]).flatMap(input => input.variables ?? []) // they come from `parse`
  if (parts.length === 0) return mergeSeries(datasets)
  const variables = [...new Set(parts.map(([name]) => name))].map(
    (name): Variable => [name, mergeSeries(parts.flatMap(([other, series]) => (other === name ? [series] : [])))],
  )
  const earliest = (end: 'from' | 'to'): string => {
    const times = variables.flatMap(([, { coverage }]) => coverage[end] ?? [])
    const [first] = times.sort((a, b) => spanOf(a).from - spanOf(b).from)
    if (first === undefined) throw new Refusal('no-rows', 'the data have no rows')
    return first
  }
  return {
    observations: joinObservations(variables),
    coverage: { from: earliest('from'), to: earliest('to'), generatedAt: null, truncated: false },
  }
}

const joinObservations = (variables: readonly Variable[]): Observation[] =>
  variables
    .flatMap(([place, { observations }]) =>
      observations.map(one => ({ ...one, id: idOf(place, one.time), attributes: { ...one.attributes, place } })),
    )
    .sort(byTime)
