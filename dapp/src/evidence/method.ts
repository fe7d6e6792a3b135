import type { ModelDocument } from '@nexus/evidence/aep/documents'
import type { Pack } from '@nexus/evidence/aep/open-pack'
import type { NamedParse } from '@nexus/evidence/packs/compute'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, ModelModule, ParserModule, Window } from '@nexus/kit/observation'

const modules = import.meta.glob('../../../oracles/{models,sources}/**/{index,parse}.ts')

/**
 * The data of a pack and its model, by the code that these pages have under the names in the pack.
 * @returns null where they have none
 */
export async function loadMethod(
  pack: Pack,
  feed: FeedSpec,
): Promise<{ dataset: Dataset; model: ModelModule; window: Window } | null> {
  const named = pack.read<ModelDocument>('model.json')
  const [loadParser, loadModel] = [named.source, named.model].map(({ entry }) => modules[`../../../oracles/${entry}`])
  if (!loadParser || !loadModel) return null
  const [parser, model] = (await Promise.all([loadParser(), loadModel()])) as [ParserModule, ModelModule]
  // parsers of several sources tell these apart by the names of the inputs
  const parse: NamedParse = parser.parse
  const datasets = pack.inputs.map(({ name }) => parse(pack.bytes(`inputs/${name}`), feed.source.options, name))
  const { from, to } = pack.claims.window
  return {
    dataset: parser.merge(datasets),
    model,
    window: { from: Date.parse(from) / 1000, to: Date.parse(to) / 1000 },
  }
}
