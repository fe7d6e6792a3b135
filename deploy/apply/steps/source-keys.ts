/** Each evidence pack names the address of a pinned dataset, so a new address must hold no key. */
import { findUrlKey } from '@nexus/kit/url-keys'
import { findAppliedSource } from '../applied.ts'
import { badNetwork } from '../network-file.ts'
import type { Item } from '../step.ts'
import type { World } from '../world.ts'

/** Only the node's machine gives operators their sources, and knows which they have. */
export async function planSourceKeys({
  file,
  fileName,
  hasNode,
}: Pick<World, 'file' | 'fileName' | 'hasNode'>): Promise<Item[]> {
  for (const [name, source] of Object.entries(hasNode ? file.sources : {})) {
    if (source.kind !== 'pinned') continue
    const key = findUrlKey(source.url, source.public)
    const applied = key && findAppliedSource(fileName, name)
    if (key && !(applied?.kind === 'pinned' && applied.url === source.url))
      throw badNetwork(
        fileName,
        `sources.${name}.url becomes public for ever, and ${key.place} looks like a key. Remove it, or add that value to the entry's list "public" if anybody may know it`,
      )
  }
  return []
}
