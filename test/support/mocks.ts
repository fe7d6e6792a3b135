import { type Address, createWalletClient, getAddress, type Hex, http, publicActions } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { readCommittedArtifact } from '../../scripts/build/committed-artifacts.ts'

/** Deploys a contract of test/mocks that has no arguments, and sends it calls with the same key. */
export async function deployMock(rpcUrl: string, privateKey: Hex, name: string) {
  const account = privateKeyToAccount(privateKey)
  const wallet = createWalletClient({ account, transport: http(rpcUrl), pollingInterval: 50 }).extend(publicActions)
  const { abi, bytecode } = readCommittedArtifact(name)
  const hash = await wallet.deployContract({ abi, bytecode, chain: null })
  const address: Address = getAddress(`${(await wallet.waitForTransactionReceipt({ hash })).contractAddress}`)
  async function send(functionName: string, ...args: unknown[]): Promise<void> {
    const sent = await wallet.writeContract({ address, abi, functionName, args, chain: null })
    await wallet.waitForTransactionReceipt({ hash: sent })
  }
  return { address, send }
}
