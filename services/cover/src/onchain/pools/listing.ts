/** Operators' bonds repay false evidence only for pools that the institutions have listed. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import type { Manifest } from '@nexus/chain/manifest'
import { type Hex, parseAbi } from 'viem'

const abi = parseAbi(['function listedAt(uint256 poolId) view returns (uint256)'])

export const canListPools = (manifest: Manifest): boolean => manifest.contracts?.['PoolCompensation'] !== undefined

/** In unix seconds. Null if the pool is not listed. */
export async function readListedAt({ client, manifest }: Readable, poolId: Hex): Promise<number | null> {
  const address = manifest.contracts?.['PoolCompensation']
  if (!address) return null
  const args = [BigInt(poolId)] as const
  return (
    Number(await withChainErrors(() => client.readContract({ address, abi, functionName: 'listedAt', args }))) || null
  )
}

/** Null on a network that lists no pools. A listing can come too late for a cover: `readBacking` says whether bonds can repay it. */
export const readIsListed = async (network: Readable, poolId: Hex): Promise<boolean | null> =>
  canListPools(network.manifest) ? (await readListedAt(network, poolId)) !== null : null
