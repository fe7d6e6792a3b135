import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { type Address, type Hex, zeroHash } from 'viem'
import { standingAbi } from './code.ts'

const askStop = ({ client }: Readable, address: Address, feedId: Hex): Promise<boolean> =>
  client.readContract({ address, abi: standingAbi, functionName: 'isStopped', args: [feedId] })

/** Says whether the seats have stopped a feed. The answer is null where the network's registry is too old to stop one. */
export async function readStop(network: Readable, feedId: Hex): Promise<boolean | null> {
  const address = network.manifest.registries?.component
  if (!address) return false
  // A list repeats each call that fails in a multicall. This one is the same for all its feeds, so it is repeated once.
  if (await hasCappingRegistry(network)) return null
  return withChainErrors(() => askStop(network, address, feedId))
}

/** Says whether the component registry is of a release before 0.6.0. Such a one stops no feed, and lets anyone cap a feed at its model's standing. */
export async function hasCappingRegistry(network: Readable): Promise<boolean> {
  const address = network.manifest.registries?.component
  return !!address && !('value' in (await unlessRefused(() => askStop(network, address, zeroHash))))
}
