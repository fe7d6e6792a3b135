import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { type Hex, parseEther } from 'viem'
import { accounts } from './accounts.ts'
import type { LocalRpc } from './rpc.ts'
import { USD } from './scenario.ts'
import { ASSET } from './suite.ts'

/** Whole tokens, as commands take amounts. */
export const amount = (assets: bigint): string => `${assets / USD} ${ASSET}`

/** The test token of a run, and the faucets for it and for ether. */
export function testToken({ rpc, manifest }: { rpc: LocalRpc; manifest: Manifest }) {
  const address = manifest.assets[ASSET]
  if (!address) throw new Error(`the manifest has no ${ASSET}`)
  const token = { address, abi: testStablecoinAbi } as const
  return {
    ...token,
    mint: (to: Hex, assets: bigint) =>
      rpc.send(accounts.sponsor, { ...token, functionName: 'mint', args: [to, assets] }),
    balanceOf: (owner: Hex) => rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [owner] }),
  }
}

export async function sendEther({ client, walletOf }: LocalRpc, to: Hex, ether: string): Promise<void> {
  const hash = await walletOf(accounts.sponsor).sendTransaction({ to, value: parseEther(ether) })
  await client.waitForTransactionReceipt({ hash })
}
