import { type FeedDataset, listDatasets, variablesSource } from '@nexus/evidence/packs/feed-sources'
import { editionWithGrids, gridsOfEdition } from '@nexus/evidence/packs/grid-origin'
import type { FeedSpec } from '@nexus/kit/feed'
import { FALLBACK } from '../../../../oracles/sources/variables/names.ts'

/** A feed of variables without its fallbacks, and then with these in place of its sources. Any other feed stays as it is. */
export function separateFallback(feed: FeedSpec): FeedSpec[] {
  const parts = new Map(listDatasets(feed).map(one => [one.part ?? '', one]))
  const own = [...parts].filter(([part]) => !part.endsWith(FALLBACK))
  if (own.length === parts.size) return [feed]
  const reading = (variables: readonly (readonly [string, FeedDataset])[]) => ({
    ...feed.source,
    ...variablesSource(Object.fromEntries(variables)),
  })
  return [
    { ...feed, source: reading(own) },
    {
      ...feed,
      source: reading(own.map(([name, dataset]) => [name, parts.get(name + FALLBACK) ?? dataset])),
      datasetVersion: editionWithGrids('fallback', gridsOfEdition(feed.datasetVersion).fallback, null),
    },
  ]
}
