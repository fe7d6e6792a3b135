/** The sources that operators read for rails. A rail's request can add an address, and never changes or removes one. */
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import { url } from '@nexus/runtime/service/config'
import { z } from 'zod'
import type { NetworkFile } from './schema.ts'

const MAX_RECEIVERS = 31
const MAX_ADDRESSES = 100
const tableUrl = z.url({ protocol: /^https?$/ })
const licence = z.string().min(1)

/** Each part is by dataset. */
export const sourceRequestSchema = z.strictObject({
  gauges: z.record(z.string(), z.strictObject({ receivers: z.array(url).min(1).max(MAX_RECEIVERS), licence })),
  tables: z.record(z.string(), z.strictObject({ url: tableUrl, licence })).default({}),
  /** The addresses that terms name. Older terms name none, and are read at the `url` of the table. */
  addresses: z
    .record(z.string(), z.strictObject({ urls: z.array(tableUrl).max(MAX_ADDRESSES), hasOlderTerms: z.boolean() }))
    .default({}),
})
export type SourceRequest = z.output<typeof sourceRequestSchema>

type Sources = NetworkFile['sources']
type Source = Sources[string]

interface Asked {
  dataset: string
  source: Source
  /** The addresses that terms name. */
  urls: string[]
  /** Whether some terms know the dataset only by its name. */
  isByName: boolean
}

export const findSource = (sources: Sources, dataset: string): Source | undefined =>
  Object.hasOwn(sources, dataset) ? sources[dataset] : undefined

export const isPublicSource = (dataset: string): boolean =>
  loadCatalogue()
    .datasets()
    .some(({ id }) => id === dataset.replace(/-at-.*/, ''))

export const isOfFeed = (feeds: readonly string[], dataset: string): boolean =>
  feeds.includes(/^(.+)-[0-9a-f]{8}$/.exec(dataset)?.[1] ?? '')

export const listAsked = ({ gauges, tables, addresses }: SourceRequest): Asked[] => [
  ...Object.entries(gauges).map(
    ([dataset, one]): Asked => ({ dataset, source: { kind: 'stations', ...one }, urls: [], isByName: true }),
  ),
  ...Object.entries(tables).map(
    ([dataset, one]): Asked => ({
      dataset,
      source: { kind: 'http', baseUrl: one.url, licence: one.licence },
      urls: addresses[dataset]?.urls ?? [],
      isByName: addresses[dataset]?.hasOlderTerms ?? true,
    }),
  ),
]

/** The earliest receivers stay: a new one cannot forge a reading, but alone it could withhold some. */
export const joinReceivers = (all: readonly { receivers: readonly string[] }[]): string[] =>
  [...new Set(all.flatMap(({ receivers }) => receivers))].slice(0, MAX_RECEIVERS)

/** Rails can share a name for gauges, because feeds name their sites. */
export function canShare(a: Source, b: Source): boolean {
  if (a.kind === 'stations' && b.kind === 'stations') return true
  return a.kind === 'http' && b.kind === 'http' && a.baseUrl === b.baseUrl
}

export function listAddresses(source: Source | undefined): string[] {
  if (source?.kind === 'stations') return source.receivers
  return source?.kind === 'http' ? [source.baseUrl ?? [], source.alsoAt ?? []].flat() : []
}

/** A new name goes to the terms that have no address. If those of several rails contest it, nobody gets it. */
function chooseFirst(asked: readonly Asked[]): Source | undefined {
  const byName = asked.filter(({ isByName }) => isByName)
  const first = (byName[0] ?? asked[0])?.source
  return first && byName.every(({ source }) => canShare(first, source)) ? first : undefined
}

function addAddresses(source: Source, asked: readonly Asked[]): Source {
  if (source.kind !== 'http') return source
  const all = new Set([...(source.alsoAt ?? []), ...asked.flatMap(({ urls }) => urls)])
  const alsoAt = [...all].filter(one => one !== source.baseUrl)
  return alsoAt.length > 0 ? { ...source, alsoAt } : source
}

function addReceivers(source: Source, asked: readonly Asked[]): Source {
  if (source.kind !== 'stations') return source
  const others = asked.flatMap(one => (one.source.kind === 'stations' ? one.source : []))
  return { ...source, receivers: joinReceivers([source, ...others]) }
}

export interface KnownSources {
  /** The admin's own entries. */
  written: Sources
  /** What rails have got before. */
  held: Sources
  /** The names of the network's own feeds, whose datasets no rail gets. */
  feeds: readonly string[]
  /** What operators read under a name now. */
  findApplied(dataset: string): Source | undefined
}

/** Returns the sources of the operators, and those of them that are held for rails. @throws NexusError `bad-config` */
export function mergeSources(
  { written, held, feeds, findApplied }: KnownSources,
  requests: readonly SourceRequest[],
  fileName: string,
) {
  const byDataset = Map.groupBy(requests.flatMap(listAsked), ({ dataset }) => dataset)
  const sources = { ...written }
  const ofRails: Sources = {}
  for (const dataset of new Set([...Object.keys(held), ...byDataset.keys()])) {
    if (isPublicSource(dataset) || isOfFeed(feeds, dataset)) continue
    const asked = byDataset.get(dataset) ?? []
    const own = findSource(written, dataset)
    if (own) {
      sources[dataset] = addAddresses(own, asked)
      continue
    }
    const known = findSource(held, dataset) ?? findApplied(dataset)
    const first = known ?? chooseFirst(asked)
    // An operator's own copy stays its own.
    if (first?.kind !== 'http' && first?.kind !== 'stations') continue
    if (!known && asked.some(({ source }) => source.kind === 'stations' && source.licence !== first.licence))
      throw inputError(
        'bad-config',
        `${fileName}: its rails give "${dataset}" different licences: state it under "sources" yourself`,
        { file: fileName },
      )
    const source = addReceivers(addAddresses(known ?? { ...first, ofRail: true }, asked), asked)
    sources[dataset] = source
    ofRails[dataset] = source
  }
  return { sources, ofRails }
}

/** Whether a rail's covers would be paid on other data than it means, or on none. */
export function isClash(
  { dataset, source, isByName }: Asked,
  known: Source | undefined,
  isWritten: boolean,
  all: readonly Asked[],
): boolean {
  if (source.kind === 'stations') return known?.kind !== 'stations'
  if (!known || known.kind === 'stations' || isPublicSource(dataset)) return true
  if (canShare(known, source) || (known.kind === 'http' && !isByName)) return false
  // The admin's own entry may be a mirror or a copy, but not of several tables.
  const meant = all.filter(one => one.dataset === dataset).flatMap(one => [...listAddresses(one.source), ...one.urls])
  return !isWritten || new Set(meant).size > 1
}

/** Says in words what operators will read that they did not read before. */
export const describeAdded = (before: Sources, after: Sources): string[] =>
  Object.entries(after).flatMap(([dataset, source]) => {
    const [first, ...others] = listAddresses(source)
    const known = listAddresses(findSource(before, dataset))
    const effect =
      source.kind === 'stations'
        ? `they go on asking ${first}`
        : `it serves only new pools whose terms name it, and the covers that were sold on ${first} stay there`
    return [
      ...(known.length === 0 ? [`let operators read "${dataset}" at ${first}`] : []),
      ...others
        .filter(one => !known.includes(one))
        .map(one => `let operators also read "${dataset}" at ${one}: ${effect}`),
    ]
  })
