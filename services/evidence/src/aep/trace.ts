import type { FeedSpec } from '@nexus/kit/feed'
import { type Trace, traceDataset } from '../../../../oracles/models/expression/trace.ts'
import { EXPRESSION } from '../packs/expression.ts'
import { loadMethod } from './bundled-method.ts'
import type { FetchedPack } from './open-pack.ts'

/**
 * How the index of a term sheet follows from the inputs of its evidence pack. It runs no code from the pack.
 * @returns null for another model, or if this version bundles no such code
 * @throws what `loadMethod` throws, and what the model refuses
 */
export async function tracePack(pack: FetchedPack, feed: FeedSpec): Promise<Trace | null> {
  const method = feed.model === EXPRESSION ? await loadMethod(pack, feed) : null
  if (method?.model.id !== EXPRESSION) return null
  return traceDataset({ modelVersion: method.model.version, params: feed.params }, method.dataset, method.window)
}
