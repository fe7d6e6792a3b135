import { amountText, assetAt, parseAmount } from '@nexus/actions/asset'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { testToken } from '@nexus/deploy/network/test-token'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import type { CommandNetwork } from '../shared/network.ts'
import { listed, rows } from '../shared/output.ts'
import type { Plan } from '../shared/write.ts'

/** @throws NexusError `no-test-token` */
export function requireTestToken({ assets }: Manifest): Address {
  const address = assets[testToken.symbol]
  if (address) return address
  throw inputError(
    'no-test-token',
    `this network does not use the test token ${testToken.symbol}: send its own token from a wallet`,
  )
}

/** Gives accounts the test token, for their bonds, premiums and donations. */
export async function planMint(network: CommandNetwork, accounts: readonly Address[], amount: string): Promise<Plan> {
  const token = await assetAt(network, requireTestToken(network.manifest))
  const assets = parseAmount(amount, token)
  return {
    calls: accounts.map(to => ({
      label: 'mint',
      address: token.address,
      abi: testStablecoinAbi,
      functionName: 'mint',
      args: [to, assets],
    })),
    effects: { accounts, assets: `${assets}` },
    text: rows('Mint test tokens', [...listed('accounts', accounts), ['each gets', amountText(assets, token)]]),
  }
}
