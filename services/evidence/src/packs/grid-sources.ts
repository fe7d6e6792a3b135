/** Which publisher has the grid that a feed names. */
import { NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Catalogue } from './create-catalogue.ts'
import { type FeedDataset, fallbackOf } from './feed-sources.ts'
import { type GridOrigin, type GridProduct, gridsOfEdition } from './grid-origin.ts'
import { type NamedSource, namedSources } from './named-sources.ts'

/** The grid of one dataset of a feed. Null if the feed names none, or none that can be read. */
export function findGrid(feed: FeedSpec, { part, dataset, options }: FeedDataset): GridOrigin | null {
  if (options['address'] !== undefined) return null
  try {
    const { own, fallback } = gridsOfEdition(feed.datasetVersion)
    return part?.endsWith('-fallback') || dataset === fallbackOf(feed) ? fallback : own
  } catch (error) {
    if (error instanceof NexusError) return null
    throw error
  }
}

const CHIRPS = ['3.0 pentad', '3.0 month', '3.0-rnl day']

/** The named source that publishes a product; null if only its files can be cut. */
export function gridPublisher(grid: GridProduct | null): string | null {
  if (grid === null) return null
  const { product, version, variable, step } = grid
  if (product === 'ERA5') return step === 'day' && ['rain', 'tmax', 'tmin', 'tmean'].includes(variable) ? 'era5' : null
  return product === 'CHIRPS' && CHIRPS.includes(`${version} ${step}`) ? 'chirps-v3' : null
}

export function findGridSource(catalogue: Catalogue, feed: FeedSpec, dataset: FeedDataset): NamedSource | null {
  const name = gridPublisher(findGrid(feed, dataset))
  return namedSources(catalogue).find(({ id }) => id === name) ?? null
}
