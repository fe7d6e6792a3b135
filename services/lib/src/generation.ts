import type { Manifest } from '@nexus/chain/manifest'
import type { GenerationsReader } from './find-generations.ts'

/** The parameters by which an action names something that belongs to one generation. */
const SUBJECTS = ['facility', 'coverId', 'poolId', 'aepId', 'provider']

/** On an upgraded network, an action works with the contracts that have its subject. Others never load that code. */
export const findOwnManifest = (network: GenerationsReader, parameters: object): Promise<Manifest> =>
  findManifestOf(
    network,
    SUBJECTS.map(name => Reflect.get(parameters, name)),
  )

export async function findManifestOf(network: GenerationsReader, names: readonly unknown[]): Promise<Manifest> {
  if (!network.manifest.earlier) return network.manifest
  const { findNamedGeneration } = await import('./find-generations.ts')
  return (await findNamedGeneration(network, names)) ?? network.manifest
}
