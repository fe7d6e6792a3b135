import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, ParserModule, Window } from '@nexus/kit/observation'
import type { NamedParse } from '../packs/compute.ts'
import type { FetchedPack } from './open-pack.ts'

/** Returns what a model runs on: the parsed inputs of a pack, and its window. @throws what the parser throws */
export function parsePack(
  pack: FetchedPack,
  feed: FeedSpec,
  parser: ParserModule,
): { dataset: Dataset; window: Window } {
  // Parsers of several sources tell these apart by the names of the inputs.
  const parse: NamedParse = parser.parse
  const datasets = pack.inputs.map(({ name }) => parse(pack.bytes(`inputs/${name}`), feed.source.options, name))
  const { from, to } = pack.claims.window
  return { dataset: parser.merge(datasets), window: { from: Date.parse(from) / 1000, to: Date.parse(to) / 1000 } }
}
