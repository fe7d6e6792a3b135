import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Address } from 'viem'

/** The least that operators lose if they sign false evidence now. Null: they have no bonds. */
export async function quorumOfBonds({
  client,
  manifest,
}: Readable): Promise<{ asset: Address; assets: bigint } | null> {
  const { operatorBonds: address, registry } = manifest
  if (!address) return null
  const bonds = { address, abi: evidenceBondsAbi } as const
  const [asset, each] = await withChainErrors(() =>
    Promise.all([
      client.readContract({ ...bonds, functionName: 'asset' }),
      client.readContract({ ...bonds, functionName: 'bondAssets' }),
    ]),
  )
  if (each === 0n) return null
  const backing = await unlessRefused(() => client.readContract({ ...bonds, functionName: 'backingAssets' }))
  if ('value' in backing) return { asset, assets: backing.value }
  // the first contract for bonds does not say it
  const committee = { address: registry, abi: evidenceRegistryAbi } as const
  return withChainErrors(async () => {
    const version = await client.readContract({ ...committee, functionName: 'currentConfigVersion' })
    if (version === 0) return { asset, assets: 0n } // nobody can sign yet, and no bond is posted
    const [, quorum] = await client.readContract({ ...committee, functionName: 'configuration', args: [version] })
    return { asset, assets: each * BigInt(quorum) }
  })
}
