import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { withVersions } from '@nexus/evidence/packs/versions'
import type { FeedSpec } from '@nexus/kit/feed'
import { unitOfIndex } from '@nexus/kit/index-unit'
import { listPackClauses } from '../wording/select.ts'
import type { FeedCatalogue, WrittenFeed } from './written.ts'

/** Like `feedCatalogue`, for a catalogue that is loaded already. It also runs in a browser. */
export const createFeedCatalogue = (catalogue: Catalogue): FeedCatalogue => ({
  complete: feed => completeFeed(catalogue, feed),
  listClauses: feed => listPackClauses(catalogue.packs(), feed),
  unitOf({ model, modelVersion, params, source }) {
    const entries = catalogue.packs().flatMap(pack => pack.models)
    const entry = entries.find(({ id, version }) => id === model && version === modelVersion)
    return entry ? unitOfIndex(entry.unit, { ...source.options, ...params }) : null
  },
})

/** A hash that the document has stays: it may name older code. */
export function completeFeed(catalogue: Catalogue, feed: WrittenFeed): FeedSpec {
  const { modelCodeHash, source } = feed
  const filled = feedSpecFor({ ...feed, ...source, catalogue: source.codeHash ? catalogue : withVersions(catalogue) })
  return {
    ...filled,
    modelCodeHash: modelCodeHash ?? filled.modelCodeHash,
    source: { ...filled.source, codeHash: source.codeHash ?? filled.source.codeHash },
  }
}
