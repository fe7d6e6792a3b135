import { fromHex, toHex } from '@nexus/kit/canonical'
import type { Claims, SaltsDocument } from './documents.ts'
import { INDEX_CLAIM, leafContents, sealLeaves } from './leaves.ts'
import { inclusionProof, merkleRoot } from './merkle.ts'
import { unzipPack } from './zip.ts'

/**
 * The Merkle proof of what a zipped pack says about its index. Unlike `proveClaim` it checks no schema, so it runs in a browser:
 * the root vouches for the content.
 * @throws if the zip is no pack
 */
export function proveIndexOfZip(zip: Uint8Array) {
  const files = unzipPack(zip)
  const read = <T>(name: string) => JSON.parse(new TextDecoder().decode(files.get(name))) as T
  const secret = fromHex(read<SaltsDocument>('salts.json').packSecret)
  const leaves = sealLeaves(leafContents(read<Claims>('claims.json'), files), secret)
  const hashes = leaves.map(({ hash }) => hash)
  const index = leaves.findIndex(({ name }) => name === INDEX_CLAIM)
  const leaf = leaves[index]
  if (!leaf) throw new Error(`the pack has no ${INDEX_CLAIM}`)
  const proof = inclusionProof(hashes, index).map(toHex)
  return {
    aepId: toHex(merkleRoot(hashes)),
    claim: { content: toHex(leaf.content), salt: toHex(leaf.salt), index, size: leaves.length, proof },
  }
}
