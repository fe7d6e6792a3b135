import { createClientReader } from '@nexus/actions/client-reader'
import type { Readable } from '@nexus/actions/reading'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { coverPoolsOf } from '@nexus/runtime/pools/contract'
import { readRulesVersion } from '@nexus/runtime/pools/terms'
import { type Address, zeroAddress } from 'viem'

/** FeedFees, if it can pay out a premium share of the network's pools. Earlier contracts would keep it for ever. */
export async function findPremiumFees({ client, manifest }: Readable): Promise<Address | undefined> {
  if (!manifest.feedFees) return undefined
  const reader = createClientReader(client)
  const pools = coverPoolsOf(manifest)
  const address = await reader.read<Address>({ ...pools, functionName: 'products' })
  if ((await readRulesVersion(reader, address)) < 3) return undefined
  const [budget, bonds] = await Promise.all([
    reader.ask({
      address: manifest.feedFees,
      abi: feedFeesAbi,
      functionName: 'coverBudget',
      args: [pools.address, 0n],
    }),
    reader.read<Address>({ address, abi: coverProductsAbi, functionName: 'bonds' }),
  ])
  return budget.ok && bonds !== zeroAddress ? manifest.feedFees : undefined
}
