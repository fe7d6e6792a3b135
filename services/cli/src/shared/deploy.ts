import { createWiring, type SendingContext, takeDone } from '@nexus/actions/send-calls'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { sendTransaction } from '@nexus/runtime/transactions/send'
import { type Abi, type Account, type Address, ContractFunctionRevertedError, encodeDeployData, getAddress } from 'viem'
import type { CommandNetwork } from './network.ts'

/** A contract of the suite that anyone may deploy. */
export interface Deployment {
  /** As its artifact is called. */
  contract: string
  abi: Abi
  args: readonly unknown[]
}

/** Has the chain build it without sending anything: the contract says what is wrong with its settings. */
export async function tryDeployment(
  { client }: CommandNetwork,
  account: Address,
  deployment: Deployment,
): Promise<void> {
  const { abi, args, contract } = deployment
  const data = encodeDeployData({ abi, bytecode: ownArtifact(contract).bytecode, args })
  await client.call({ account, data }).catch(error => {
    const reverted = revertDataOf(error)
    if (reverted === undefined || reverted === '0x') throw error
    throw new ContractFunctionRevertedError({ abi, data: reverted, functionName: 'constructor' })
  })
}

/** Sends it and waits until it is mined. @returns its address, as manifests have it */
export async function deployContract(
  network: CommandNetwork,
  account: Account,
  deployment: Deployment,
  sending?: SendingContext,
): Promise<Address> {
  const { abi, args, contract } = deployment
  const sender = { network, account, sending }
  const request = { data: encodeDeployData({ abi, bytecode: ownArtifact(contract).bytecode, args }) }
  const { contractAddress, status, transactionHash } =
    (await takeDone(sender, request)) ??
    (await sendTransaction(createWiring(sender), `deploy ${contract}`, request, 'step'))
  if (!contractAddress || status !== 'success') throw new Error(`${transactionHash} made no contract`)
  return getAddress(contractAddress)
}
