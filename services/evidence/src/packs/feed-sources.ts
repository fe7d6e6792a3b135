import type { FeedSpec, SourceSpec } from '@nexus/kit/feed'
import { partsOf } from '../../../../oracles/shared/parts.ts'
import { FALLBACK, findInputPart } from '../../../../oracles/sources/variables/names.ts'

/** The source that reads several others. */
export const PLAN = 'plan'
/** The source that reads the variables of an expression, and their fallbacks. */
export const VARIABLES = 'variables'

/** The dataset that stands in for the feed's own; null if the feed has none. */
export const fallbackOf = ({ source }: FeedSpec): string | null =>
  typeof source.options['fallback'] === 'string' ? source.options['fallback'] : null

/** One of the datasets that a feed reads. */
export interface FeedDataset extends Omit<SourceSpec, 'codeHash'> {
  /** In a feed of variables: `rain` or `rain-fallback`. The names of its inputs begin with it. */
  part?: string
}

/** Each source of a plan; each variable and its fallback; the station and then its fallback; or the only one. */
export function listDatasets(feed: FeedSpec): FeedDataset[] {
  const { adapter, dataset, options } = feed.source
  if (adapter === PLAN) return [...partsOf(options)].map(([name, own]) => ({ adapter, dataset: name, options: own }))
  if (adapter === VARIABLES)
    return [...partsOf(options)].map(([part, { reader, dataset: name, ...own }]) => ({
      part,
      adapter: `${reader}`,
      dataset: `${name}`,
      options: own,
    }))
  return [dataset, fallbackOf(feed) ?? []].flat().map(name => ({ adapter, dataset: name, options }))
}

/** The datasets that a feed reads, each with the address that the feed names for it. A plan's `source.dataset` is no dataset's name. */
export const datasetsOf = (feed: FeedSpec): { name: string; address: unknown }[] =>
  listDatasets(feed).map(({ dataset, options }, n) => ({
    name: dataset,
    address: n > 0 && dataset === fallbackOf(feed) ? null : options['address'],
  }))

/** A feed of variables as one feed for each part, by which that part is fetched and collected. Any other feed stays whole. */
export function splitFeed(feed: FeedSpec): FeedSpec[] {
  if (feed.source.adapter !== VARIABLES) return [feed]
  return listDatasets(feed).map(({ part = '', adapter: reader, dataset, options }) => ({
    ...feed,
    source: { ...feed.source, dataset, options: { ...options, reader, part } },
  }))
}

/** The source of one feed of `splitFeed`, in the form that its parser takes. */
export function readableAlone(source: SourceSpec): SourceSpec {
  if (source.adapter !== VARIABLES) return source
  const { part, reader, ...options } = source.options
  return { ...source, ...variablesSource({ [`${part}`]: { adapter: `${reader}`, dataset: source.dataset, options } }) }
}

/**
 * Names a user's files as operators name their inputs: a station's comes before its fallback's, and a variable's begins with its part.
 * A file with another name serves all variables of the dataset that it is named after, or of the only one.
 */
export function nameInputs<Input extends { name: string }>(feed: FeedSpec, files: readonly Input[]): readonly Input[] {
  if (fallbackOf(feed) !== null) return files.map((file, n) => ({ ...file, name: `${n + 1}-${file.name}` }))
  if (feed.source.adapter !== VARIABLES) return files
  const parts = listDatasets(feed)
  const isOnly = parts.every(({ dataset }) => dataset === feed.source.dataset)
  const named = new Set(files.map(({ name }) => findInputPart(name)))
  return files.flatMap(file => {
    const stem = findInputPart(file.name)
    const served = parts.filter(({ part = '', dataset }) => !named.has(part) && (isOnly || dataset === stem))
    if (served.length === 0 || parts.some(({ part }) => part === stem)) return [file]
    return served.map(({ part }) => ({ ...file, name: `${part}.${file.name}` }))
  })
}

/** The datasets whose inputs are readings that devices signed. */
export const listSignedDatasets = (feed: FeedSpec): FeedDataset[] =>
  listDatasets(feed).filter(({ adapter }) => adapter === 'stations')

/** The dataset of signed readings that an input of a pack belongs to, if any. @param name with or without `inputs/` */
export const findSignedDataset = (feed: FeedSpec, name: string): FeedDataset | undefined =>
  listSignedDatasets(feed).find(
    ({ part }) => part === undefined || part === findInputPart(name.replace(/^inputs\//, '')),
  )

export interface VariableSource extends Omit<FeedDataset, 'part'> {
  fallback?: Omit<FeedDataset, 'part'> | undefined
}

/** The source of a feed that reads these variables, for `feedSpecFor`. */
export function variablesSource(variables: Readonly<Record<string, VariableSource>>): FeedDataset {
  const parts = Object.entries(variables).flatMap(([name, { fallback, ...own }]) => [
    [name, own] as const,
    ...(fallback ? [[name + FALLBACK, fallback] as const] : []),
  ])
  const options = parts.flatMap(([part, source]) =>
    Object.entries({ ...source.options, reader: source.adapter, dataset: source.dataset })
      .filter(([, value]) => value !== null && value !== undefined && value !== '')
      .map(([name, value]) => [`${part}.${name}`, `${value}`] as const),
  )
  return { adapter: VARIABLES, dataset: parts[0]?.[1].dataset ?? '', options: Object.fromEntries(options) }
}
