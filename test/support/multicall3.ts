import { accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import type { Answer } from '@nexus/practice/sandbox/faulty-endpoint'
import type { Hex } from 'viem'

const MULTICALL3 = '0xca11bde05977b3631167028862be2a173976ca11'

export async function deployMulticall3({ walletOf, client }: LocalRpc): Promise<Hex> {
  // viem ships the code, and does not export it
  const file = new URL('../../node_modules/viem/_esm/constants/contracts.js', import.meta.url)
  const { multicall3Bytecode: bytecode } = (await import(file.href)) as { multicall3Bytecode: Hex }
  const hash = await walletOf(accounts.deployer).deployContract({ abi: [], bytecode })
  const { contractAddress } = await client.waitForTransactionReceipt({ hash })
  if (!contractAddress) throw new Error('Multicall3 was not deployed')
  return contractAddress
}

/** Answers as a public chain, which has Multicall3 at its address. The local chain gets it at another one. */
export async function withMulticall3(rpc: LocalRpc, answer: Answer): Promise<Answer> {
  const contractAddress = await deployMulticall3(rpc)
  const isIt = (address: unknown) => `${address}`.toLowerCase() === MULTICALL3
  return (method, params) => {
    const [first, ...rest] = params as [{ to?: string }]
    if (isIt(first)) return answer(method, [contractAddress, ...rest])
    return answer(method, isIt(first?.to) ? [{ ...first, to: contractAddress }, ...rest] : params)
  }
}
