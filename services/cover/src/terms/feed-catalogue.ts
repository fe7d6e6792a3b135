import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import type { FeedSpec } from '@nexus/kit/feed'
import type { FeedCatalogue, WrittenFeed } from './written.ts'

/** Completes feeds that people write without hashes. The catalogue is loaded only for those. */
export const feedCatalogue = (load: () => Catalogue = loadCatalogue): FeedCatalogue => ({
  complete: feed => completed(load(), feed),
  unitOf: unitOfFeed,
})

/** A hash that the document has stays: it may name older code. */
function completed(catalogue: Catalogue, feed: WrittenFeed): FeedSpec {
  const { modelCodeHash, source } = feed
  const filled = feedSpecFor({ ...feed, ...source, catalogue })
  return {
    ...filled,
    modelCodeHash: modelCodeHash ?? filled.modelCodeHash,
    source: { ...filled.source, codeHash: source.codeHash ?? filled.source.codeHash },
  }
}
