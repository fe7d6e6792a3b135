import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { type Asset, assetAt } from '@nexus/cover/onchain/asset'
import { inputError } from '@nexus/kit/errors'
import { type Network, reading } from '../../shared/network.ts'

/** The contract that holds the bonds. @throws NexusError `no-bonds` */
export function bondsOf({ manifest }: Pick<Network, 'manifest'>) {
  const address = manifest.operatorBonds
  if (!address)
    throw inputError('no-bonds', 'operators of this chain have no bonds: the manifest lists no contract for them')
  return { address, abi: operatorBondsAbi } as const
}

/** The contract of newer chains; null where the manifest lists the first one. */
export function evidenceBondsOf({ manifest }: Pick<Network, 'manifest'>) {
  const { operatorBonds: address, compensation } = manifest
  return address && hasEvidenceBonds(manifest) ? ({ address, abi: evidenceBondsAbi, compensation } as const) : null
}

export interface BondTerms {
  asset: Asset
  bondAssets: bigint
  liabilitySeconds: number
}

export async function bondTerms(network: Network): Promise<BondTerms> {
  const bonds = bondsOf(network)
  const { client } = network
  const [token, bondAssets, liabilitySeconds] = await reading(() =>
    Promise.all([
      client.readContract({ ...bonds, functionName: 'asset' }),
      client.readContract({ ...bonds, functionName: 'bondAssets' }),
      client.readContract({ ...bonds, functionName: 'liabilitySeconds' }),
    ]),
  )
  return { asset: await assetAt(network, token), bondAssets, liabilitySeconds }
}
