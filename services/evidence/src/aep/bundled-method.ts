import { tryAgainError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, ModelModule, Window } from '@nexus/kit/observation'
import { loadBundledModel, loadBundledParser } from '../packs/bundled.ts'
import type { NamedParse } from '../packs/compute.ts'
import type { Pack } from './open-pack.ts'

/**
 * Parses the inputs of a pack with the bundled parser, and loads the bundled model. Both have the code hashes that the feed names.
 * @returns null if this version bundles no such code
 * @throws NexusError `code-not-loaded` if a browser cannot download it; and what the parser throws
 */
export async function loadMethod(
  pack: Pack,
  feed: FeedSpec,
): Promise<{ dataset: Dataset; model: ModelModule; window: Window } | null> {
  const [parser, model] = await Promise.all([
    loadBundledParser(feed.source.codeHash),
    loadBundledModel(feed.modelCodeHash),
  ]).catch(cause => {
    throw tryAgainError('code-not-loaded', `cannot load the code of the feed: ${cause.message}`, {}, cause)
  })
  if (!parser || !model) return null
  // Parsers of several sources tell these apart by the names of the inputs.
  const parse: NamedParse = parser.parse
  const datasets = pack.inputs.map(({ name }) => parse(pack.bytes(`inputs/${name}`), feed.source.options, name))
  const { from, to } = pack.claims.window
  return {
    dataset: parser.merge(datasets),
    model,
    window: { from: Date.parse(from) / 1000, to: Date.parse(to) / 1000 },
  }
}
