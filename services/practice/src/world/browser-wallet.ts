/** Plays the officers' wallets for the desk's pages. Everybody knows these keys, so it asks for no login. */
import type { TypedDataDefinition } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { z } from 'zod'
import { wallets } from './wallets.ts'

const request = z.object({ method: z.literal('eth_signTypedData_v4'), params: z.tuple([z.string(), z.string()]) })

/** @param body a request as a page gives it to a wallet (EIP-1193) */
export async function signForBrowser(body: string, chainId: number): Promise<[status: number, text: string]> {
  const { data } = request.safeParse(JSON.parse(body))
  if (!data) return [400, 'The practice wallet only signs typed data.']
  const [signer, json] = data.params
  const wallet = wallets.find(({ address }) => address.toLowerCase() === signer.toLowerCase())
  if (!wallet) return [400, `${signer} is no wallet of the practice world: remove "practiceWallet" to use your own.`]
  const message: TypedDataDefinition = JSON.parse(json)
  if (Number(message.domain?.chainId) !== chainId) return [400, 'The practice wallet signs only for its own chain.']
  return [200, await privateKeyToAccount(wallet.privateKey).signTypedData(message)]
}
