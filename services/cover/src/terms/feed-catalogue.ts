import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { completeFeed } from '@nexus/evidence/packs/feed-file'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import type { FeedCatalogue } from './written.ts'

/** Completes feeds that people write without hashes. The catalogue is loaded only for those. */
export const feedCatalogue = (load: () => Catalogue = loadCatalogue): FeedCatalogue => ({
  complete: feed => completeFeed(load(), feed),
  unitOf: unitOfFeed,
})
