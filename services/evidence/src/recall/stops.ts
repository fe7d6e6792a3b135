import type { Readable } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { type Hex, zeroHash } from 'viem'
import { standingAbi } from './code.ts'

/** Says whether the seats have stopped a feed. The answer is null where the network's registry is too old to stop one. */
export async function readStop({ client, manifest }: Readable, feedId: Hex): Promise<boolean | null> {
  const address = manifest.registries?.component
  if (!address) return false
  const answer = await unlessRefused(() =>
    client.readContract({ address, abi: standingAbi, functionName: 'isStopped', args: [feedId] }),
  )
  return 'value' in answer ? answer.value : null
}

/** Says whether the component registry is of a release before 0.6.0. Such a one stops no feed, and lets anyone cap a feed at its model's standing. */
export const hasCappingRegistry = async (network: Readable): Promise<boolean> =>
  (await readStop(network, zeroHash)) === null
