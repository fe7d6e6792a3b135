import { fromHex, type Hex, toHex } from '@nexus/kit/canonical'
import { readBody } from '@nexus/kit/read-body'
import type { Claims, InputsDocument, SaltsDocument } from './documents.ts'
import { leafContents, sealLeaves } from './leaves.ts'
import { merkleRoot } from './merkle.ts'
import { unzipPack } from './zip.ts'

export { readBody }

const MAX_PACK_BYTES = 256 * 2 ** 20

export interface FetchedPack {
  /** Where it came from. */
  url: string
  files: ReadonlyMap<string, Uint8Array>
  claims: Claims
  inputs: InputsDocument['inputs']
  bytes(name: string): Uint8Array
  /** One of its documents; the root vouches for what is in it. */
  read<T>(name: string): T
}

/**
 * The pack that was anchored, from the first operator that gives it. What an operator sends counts only if its root is the one on
 * chain: then every file is as it was signed.
 * @returns null when no operator has it
 * @throws the first failure when one could not be reached or sent something else, and no other has it
 */
export async function fetchPack(
  relayers: readonly string[],
  aepId: Hex,
  timeoutMs = 60_000,
): Promise<FetchedPack | null> {
  let failure: unknown
  for (const relayer of relayers) {
    const url = `${relayer.replace(/\/+$/, '')}/packs/${aepId}.zip`
    try {
      const response = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) })
      if (response.status === 404) continue
      if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`)
      return openPack(url, await readBody(response, MAX_PACK_BYTES), aepId)
    } catch (error) {
      failure ??= error
    }
  }
  if (failure !== undefined) throw failure
  return null
}

/** @throws if the zip is not the pack with this root */
export function openPack(url: string, zip: Uint8Array, aepId: Hex): FetchedPack {
  const files = unzipPack(zip)
  const bytes = (name: string) => files.get(name) ?? new Uint8Array()
  const read = <T>(name: string) => JSON.parse(new TextDecoder().decode(bytes(name))) as T
  const claims = read<Claims>('claims.json')
  const { packSecret } = read<SaltsDocument>('salts.json')
  const leaves = sealLeaves(leafContents(claims, files), fromHex(packSecret))
  const root = toHex(merkleRoot(leaves.map(({ hash }) => hash)))
  if (root !== aepId) throw new Error(`${url} sent a pack with the root ${root}, not ${aepId}`)
  return { url, files, claims, inputs: read<InputsDocument>('inputs.json').inputs, bytes, read }
}
