import { tryAgainError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, ModelModule, Window } from '@nexus/kit/observation'
import { loadBundledModel, loadBundledParser } from '../packs/bundled.ts'
import type { FetchedPack } from './open-pack.ts'
import { parsePack } from './parse-pack.ts'

/**
 * Parses the inputs of a pack with the bundled parser, and loads the bundled model. Both have the code hashes that the feed names.
 * @returns null if this version bundles no such code
 * @throws NexusError `code-not-loaded` if a browser cannot download it; and what the parser throws
 */
export async function loadMethod(
  pack: FetchedPack,
  feed: FeedSpec,
): Promise<{ dataset: Dataset; model: ModelModule; window: Window } | null> {
  const [parser, model] = await Promise.all([
    loadBundledParser(feed.source.codeHash),
    loadBundledModel(feed.modelCodeHash),
  ]).catch(cause => {
    throw tryAgainError('code-not-loaded', `cannot load the code of the feed: ${cause.message}`, {}, cause)
  })
  return parser && model && { ...parsePack(pack, feed, parser), model }
}
