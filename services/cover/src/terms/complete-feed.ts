import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { completeFeed } from '@nexus/evidence/packs/feed-file'
import { unitOfIndex } from '@nexus/kit/index-unit'
import { listPackClauses } from '../wording/select.ts'
import type { FeedCatalogue } from './written.ts'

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
