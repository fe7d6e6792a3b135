import { readFileSync } from 'node:fs'
import { type Abi, type Address, createWalletClient, getAddress, type Hex, http, publicActions } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'

/** A contract of test/mocks, as `npm run build` compiled it. */
const readMock = (file: string, name: string): { abi: Abi; bytecode: Hex } =>
  JSON.parse(readFileSync(new URL(`../../artifacts/test/mocks/${file}.sol/${name}.json`, import.meta.url), 'utf8'))

/** Deploys a contract of test/mocks that has no arguments, and sends it calls with the same key. */
export async function deployMock(rpcUrl: string, privateKey: Hex, name: string, file = name) {
  const account = privateKeyToAccount(privateKey)
  const wallet = createWalletClient({ account, transport: http(rpcUrl), pollingInterval: 50 }).extend(publicActions)
  const { abi, bytecode } = readMock(file, name)
  const hash = await wallet.deployContract({ abi, bytecode, chain: null })
  const address: Address = getAddress(`${(await wallet.waitForTransactionReceipt({ hash })).contractAddress}`)
  async function send(functionName: string, ...args: unknown[]): Promise<void> {
    const sent = await wallet.writeContract({ address, abi, functionName, args, chain: null })
    await wallet.waitForTransactionReceipt({ hash: sent })
  }
  return { address, send }
}
