import { withChainErrors } from '@nexus/actions/reading'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import type { Address, Client } from 'viem'
import { parseRecipient } from '../account.ts'
import { connect, type NetworkParameters } from '../connect.ts'
import { requireNetwork } from '../usage.ts'
import { sendPrepared, type WriteParameters } from '../write.ts'

export const TOKEN_SYMBOL = 'nxUSD'

export function getTestToken({ assets }: Manifest) {
  const address = assets[TOKEN_SYMBOL]
  if (!address) throw inputError('usage', `the manifest has no ${TOKEN_SYMBOL}: pass the one that deployNexus returned`)
  return { address, abi: testStablecoinAbi }
}

/**
 * Gives an account or a contract nxUSD, the test token. It has six decimals.
 * @example
 * await mintTokens(client, { manifest, to: holder, assets: 500_000_000n })
 */
export async function mintTokens(
  client: Client,
  parameters: WriteParameters & { to: Address; assets: bigint },
): Promise<void> {
  requireNetwork(client, parameters, '{ manifest, to, assets }')
  const mint = {
    ...getTestToken(parameters.manifest),
    label: `mint ${TOKEN_SYMBOL}`,
    functionName: 'mint',
    args: [parseRecipient(parameters.to, 'to'), parameters.assets],
  }
  await sendPrepared(client, { ...parameters, calls: [mint] })
}

/**
 * Reads a balance of nxUSD, in base units.
 * @example
 * const assets = await getTokenBalance(client, { manifest, owner: holder })
 */
export async function getTokenBalance(
  client: Client,
  parameters: NetworkParameters & { owner: Address },
): Promise<bigint> {
  requireNetwork(client, parameters, '{ manifest, owner }')
  const network = await connect(client, parameters.manifest)
  const token = getTestToken(network.manifest)
  const owner = parseRecipient(parameters.owner, 'owner')
  return withChainErrors(() => network.client.readContract({ ...token, functionName: 'balanceOf', args: [owner] }))
}
