import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import { NexusError } from '@nexus/kit/errors'
import type { Hex } from 'viem'

/** The newest evidence of a feed, final or not. Null before the first. */
export async function readLatestAnchor({ client, manifest }: Readable, feedId: Hex) {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  try {
    const [anchor, state] = await withChainErrors(() =>
      client.readContract({ ...registry, functionName: 'latestOf', args: [feedId] }),
    )
    return { ...anchor, state: anchorStateOf(state) }
  } catch (error) {
    if (error instanceof NexusError && error.details['reason'] === 'Evidence_UnknownFeed') return null
    throw error
  }
}
