import { generationFolder, generationOf } from '@nexus/chain/generations'
import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { readCard } from '@nexus/evidence/relayer/operator/card'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { inputError } from '@nexus/kit/errors'
import { readSignerAddress } from '@nexus/runtime/signer/open'
import type { Signer } from '@nexus/runtime/signer/schema'
import { listenFor } from '../addresses.ts'
import { type Folder, names } from '../folder.ts'
import { PORTS_PER_GENERATION, suffixOf } from './file.ts'

/**
 * Where a partner's node keeps the newest generation's services: beside those of the generation that it joined first.
 * @throws NexusError `usage` if they would share a port, a store or a key
 */
export async function placeGeneration(
  root: Folder,
  manifest: Manifest,
  { url, publicUrl, signer }: { url: string; publicUrl: string; signer?: Signer | undefined },
) {
  const joined = root.has(names.manifest) ? readManifest(root.at(names.manifest)) : undefined
  if (!joined || !manifest.earlier?.some(one => one.registry === joined.registry))
    return { place: '', suffix: '', portOffset: 0 }
  const generation = generationOf(manifest)
  const card = await readCard(root.at('relayer', operatorFiles.card), joined)
  const isSameKey = signer && (await readSignerAddress(signer)) === card.operator
  if (isSameKey || listenFor(url).port === listenFor(card.url).port || publicUrl === card.publicUrl)
    throw inputError(
      'usage',
      `the network has moved to generation ${generation}, and your present services go on beside the new ones: give those another --url (with another port), --public-url and signer`,
    )
  return {
    place: `${generationFolder(generation)}/`,
    suffix: suffixOf(generation),
    portOffset: PORTS_PER_GENERATION * (generation - generationOf(joined)),
  }
}
