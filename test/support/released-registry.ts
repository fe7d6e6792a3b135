/** The ComponentRegistry of all releases before 0.6.0, which networks of that time keep. */
import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'
import type { Manifest } from '@nexus/chain/manifest'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { type Abi, encodeDeployData, type Hex } from 'viem'

export const releasedRegistry: { abi: Abi; bytecode: Hex } = JSON.parse(
  `${brotliDecompressSync(readFileSync(new URL('./released-registry.json.br', import.meta.url)))}`,
)

/** Puts the released code in the place of today's, in the data of a deployment. Both have the same constructor. */
export function withReleasedRegistry(data: Hex): Hex {
  const today = ownArtifact('ComponentRegistry').bytecode.slice(2)
  if (!data.includes(today)) throw new Error("these data do not deploy today's ComponentRegistry")
  return data.replace(today, releasedRegistry.bytecode.slice(2)) as Hex
}

type Request = (call: { method: string; params: unknown[] }) => Promise<unknown>

/** Gives a new network the released registry, as if an earlier release had deployed it. Its registry must still be empty. */
export async function useReleasedRegistry(request: Request, manifest: Manifest): Promise<void> {
  const { accessManager, registry, termsStore, registries } = manifest
  const data = encodeDeployData({ ...releasedRegistry, args: [accessManager, registry, termsStore] })
  const code = await request({ method: 'eth_call', params: [{ data }, 'latest'] })
  await request({ method: 'hardhat_setCode', params: [registries?.component, code] })
}
