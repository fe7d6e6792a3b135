import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { accounts } from './accounts.ts'
import { endow } from './commons/endow.ts'
import type { LocalRpc } from './rpc.ts'
import { USD } from './scenario.ts'
import { ASSET } from './suite.ts'

const PURSE = 20_000n * USD

/** Prepares the chain for a builder's own covers: a holder, an investor and an underwriter with money, and seats that can pay gas. */
export async function fundBuilders(rpc: LocalRpc, manifest: Manifest): Promise<void> {
  const { [ASSET]: asset } = manifest.assets
  if (!asset) throw new Error('the manifest has no stablecoin')
  const {
    holders: [holder],
    depositors: [investor],
    underwriter,
    seats,
  } = accounts
  const token = { address: asset, abi: testStablecoinAbi } as const
  await endow(rpc, seats)
  for (const one of [holder, investor, underwriter])
    await rpc.send(one, { ...token, functionName: 'mint', args: [one.address, PURSE] })
}
