/** Compares a pool with the signals of a rail's published file. */
import type { Datasets } from '@nexus/evidence/packs/named-sources'
import type { Hex } from 'viem'
import type { GovernedNetwork } from '../../contracts.ts'
import type { AdoptedFile } from './proposals.ts'

export type SignalCheck = { kind: 'own' | 'unstated' | 'unreadable' } | { kind: 'other'; names: string[] }

/** Pages load the schema and the catalogue only for a rail that has signals. */
export async function checkPoolSignals(
  network: GovernedNetwork,
  file: Pick<AdoptedFile, 'json'> | null,
  poolId: Hex,
  loadCatalogue: () => Promise<Datasets> | Datasets,
): Promise<SignalCheck> {
  if (!file) return { kind: 'unstated' }
  const { json } = file
  if (typeof json !== 'object' || json === null) return { kind: 'unreadable' }
  if (!('signals' in json) || Object.keys(json.signals ?? {}).length === 0) return { kind: 'unstated' }
  const [{ playbooksSchema }, { listOtherSignals }, catalogue] = await Promise.all([
    import('@nexus/cover/playbooks/schema'),
    import('@nexus/cover/playbooks/pool-signals'),
    loadCatalogue(),
  ])
  const { data: book } = playbooksSchema.safeParse(json)
  if (!book) return { kind: 'unreadable' }
  const names = await listOtherSignals(network, catalogue, book, poolId)
  return names.length > 0 ? { kind: 'other', names } : { kind: 'own' }
}
