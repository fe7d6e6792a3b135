import type { ModelDocument } from '@nexus/evidence/aep/documents'
import type { FetchedPack } from '@nexus/evidence/aep/open-pack'
import { parsePack } from '@nexus/evidence/aep/parse-pack'
import type { FeedSpec } from '@nexus/kit/feed'
import type { ModelModule, ParserModule } from '@nexus/kit/observation'

const modules = import.meta.glob('../../../oracles/{models,sources}/**/{index,parse}.ts')

/**
 * Loads the code with the file names in a pack, and parses its data. A picture proves nothing, so it needs no equal code hash.
 * @returns null if the pages have no such files
 */
export async function loadMethodByName(pack: FetchedPack, feed: FeedSpec) {
  const named = pack.read<ModelDocument>('model.json')
  const [loadParser, loadModel] = [named.source, named.model].map(({ entry }) => modules[`../../../oracles/${entry}`])
  if (!loadParser || !loadModel) return null
  const [parser, model] = (await Promise.all([loadParser(), loadModel()])) as [ParserModule, ModelModule]
  return { ...parsePack(pack, feed, parser), model }
}
