import type { Readable } from '@nexus/actions/reading'
import { readPackReference } from '@nexus/evidence/marketplace/reference'
import { type PackSources, withPackSources } from '@nexus/evidence/marketplace/source'
import type { Catalogue } from '@nexus/evidence/packs/create-catalogue'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { loadPack } from './download.ts'
import { findPack } from './registry.ts'

/** The catalogue of an operator who has added the packs of these feeds. @throws NexusError `author-unpaid`, and as `loadPack` */
export async function withFeedPacks(
  network: Readable,
  catalogue: Catalogue,
  feeds: readonly FeedSpec[],
): Promise<Catalogue> {
  const references = feeds.flatMap(feed => readPackReference(feed) ?? [])
  const packs: PackSources[] = []
  for (const [componentId, stated] of Map.groupBy(references, one => one.componentId)) {
    const { id, version, authorBps, datasets } = await loadPack(await findPack(network, componentId), catalogue)
    if (stated.some(one => one.authorBps !== authorBps))
      throw inputError(
        'author-unpaid',
        `${id}@${version} asks for ${authorBps / 100} % of the premium, and a feed states another share: make the design again`,
      )
    packs.push({ componentId, datasets })
  }
  return withPackSources(catalogue, packs)
}
