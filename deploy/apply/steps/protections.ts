/** A new network has every protection that its file does not decline. */
import { isDevelopmentChain } from '@nexus/runtime/chain/profiles'
import { badNetwork } from '../network-file.ts'
import { type Lack, listLacks } from '../protections.ts'
import { type Item, warning } from '../step.ts'
import type { World } from '../world.ts'

const describe = ({ found, remedy }: Lack): string => `${found}: ${remedy}`

export async function planProtections(
  world: Pick<World, 'file' | 'fileName' | 'folder' | 'contracts'>,
): Promise<Item[]> {
  const lacks = listLacks(world.file)
  // A deployment that has begun must be able to finish with the file that began it.
  const isNew = world.contracts !== undefined && world.folder.lock.fixed === undefined
  const isReal = !isDevelopmentChain(world.file.chain.id)
  const refused = lacks.filter(({ check }) => isNew && (isReal || (check !== 'alerts' && check !== 'backup')))
  if (refused.length > 0) throw badNetwork(world.fileName, ...refused.map(describe))
  // The steps for officers and seats say where that lack matters.
  return lacks.filter(({ check }) => check !== 'officers').map(lack => warning(describe(lack)))
}
