import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { claimOf, type DistributionList } from '@nexus/cover/terms/distribution/list'
import type { Hex } from '@nexus/kit/canonical'
import type { Account } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'

/** A list of people, as the factory of distributions takes it. */
const argsOf = ({ terms }: DistributionList) => [{ ...terms, root: BigInt(terms.root) }] as const

/** Where to send money for the people of a list. */
export const holderOf = ({ client }: LocalRpc, factory: Hex, list: DistributionList): Promise<Hex> =>
  client.readContract({
    address: factory,
    abi: distributionFactoryAbi,
    functionName: 'holderOf',
    args: argsOf(list),
  })

/** Pays everybody of a list their share of what arrived. Anyone may. */
export async function distribute(
  { send, client }: LocalRpc,
  factory: Hex,
  list: DistributionList,
  by: Account,
): Promise<void> {
  const args = argsOf(list)
  const distributions = { address: factory, abi: distributionFactoryAbi } as const
  const address = await client.readContract({ ...distributions, functionName: 'addressOf', args })
  const shares = { address, abi: distributionAbi } as const
  await send(by, { ...distributions, functionName: 'open', args })
  await send(by, { ...shares, functionName: 'collect', args: [] })
  const { first, entries, proof } = claimOf(list, 0, list.entries.length)
  await send(by, { ...shares, functionName: 'claim', args: [BigInt(first), entries, proof.map(BigInt)] })
}
