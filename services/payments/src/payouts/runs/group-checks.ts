/** Anybody can enrol a group for two officers, give it money, and add to its cover. None of that may stop their runs. */

import { type Readable, reading } from '@nexus/actions/reading'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { coverPoolsOf, poolIdOf } from '@nexus/cover/onchain/pools/read'
import { perOwner } from '@nexus/cover/runs/cache'
import { type Address, type Hex, isAddressEqual } from 'viem'

const poolAssetsOf = perOwner(() => new Map<Hex, Address>())
const endedCoversOf = perOwner(() => new Set<Hex>())

/** `groupOf` and `open` call the pool's token, and a stranger's can revert at will. This does not call it. */
export async function isCoverIn(network: Readable, cover: Hex, asset: Address): Promise<boolean> {
  const poolId = poolIdOf(cover)
  const call = { ...coverPoolsOf(network.manifest), functionName: 'poolOf', args: [BigInt(poolId)] } as const
  const own = poolAssetsOf(network).get(poolId) ?? (await reading(() => network.client.readContract(call))).asset
  poolAssetsOf(network).set(poolId, own)
  return isAddressEqual(own, asset)
}

/** Until then, any purchase for a group outdates a run that names it. Its cover pays nothing before, so only gifts wait. */
export async function hasSaleEnded(network: Readable, payoutRuns: Address, cover: Hex): Promise<boolean> {
  if (endedCoversOf(network).has(cover)) return true
  const { client } = network
  const call = {
    address: payoutRuns,
    abi: payoutRunsAbi,
    functionName: 'enrolmentEndOf',
    args: [BigInt(cover)],
  } as const
  const [endsAt, { timestamp }] = await reading(() => Promise.all([client.readContract(call), client.getBlock()]))
  if (timestamp >= endsAt) endedCoversOf(network).add(cover)
  return timestamp >= endsAt
}
