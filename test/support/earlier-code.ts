import { accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { type Address, concat, type Hex, pad } from 'viem'
import { firstArtifact } from './first-pools.ts'

type Name = 'DistributionFactory' | 'FiatOrders' | 'RespondentBonds'

/** The creation code of a contract as the third release has it, with the addresses that its constructor takes. */
export const earlierCode = (name: Name, ...args: Address[]): Hex =>
  concat([firstArtifact(name).bytecode, ...args.map(one => pad(one))])

export async function deployEarlier(rpc: LocalRpc, name: Name, ...args: Address[]): Promise<Address> {
  const hash = await rpc.walletOf(accounts.deployer).sendTransaction({ data: earlierCode(name, ...args) })
  const { contractAddress } = await rpc.client.waitForTransactionReceipt({ hash })
  if (!contractAddress) throw new Error(`${name} was not deployed`)
  return contractAddress
}
