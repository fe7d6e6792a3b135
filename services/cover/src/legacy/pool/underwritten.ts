import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { type Address, getAddress } from 'viem'

/** The names of the manifest's pools whose capital an account may commit. That is no role, so a hand-over does not move it. */
export async function getUnderwrittenPools({ client, manifest }: Readable, account: Address): Promise<string[]> {
  const found: string[] = []
  for (const [name, address] of Object.entries(manifest.pools)) {
    const pool = { address, abi: riskPoolAbi } as const
    const args = [getAddress(account)] as const
    if (await withChainErrors(() => client.readContract({ ...pool, functionName: 'isUnderwriter', args })))
      found.push(name)
  }
  return found
}
