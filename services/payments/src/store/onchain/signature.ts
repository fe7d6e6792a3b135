import { withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { inputError } from '@nexus/kit/errors'
import { type Address, type Hex, isAddressEqual, isHex, type PublicClient, parseAbi, recoverAddress } from 'viem'
import { ordersAt } from './contract.ts'
import type { SenderNetwork } from './known-orders.ts'

/** A deployment's contract of orders, and a client that can ask a Safe about a signature. */
export interface SigningChain {
  chainId: number
  contract: Hex
  client: Pick<PublicClient, 'getCode' | 'readContract'>
}

export const signingChain = ({ client, manifest }: SenderNetwork): SigningChain => ({
  client,
  chainId: manifest.chainId,
  contract: ordersAt(manifest).address,
})

const erc1271Abi = parseAbi(['function isValidSignature(bytes32, bytes) view returns (bytes4)'])

/** @returns the signature as the contract takes it, or null if it is not the signer's */
export async function checkSignature(
  { client }: Pick<SigningChain, 'client'>,
  signer: Address,
  hash: Hex,
  signature: Hex,
): Promise<Hex | null> {
  const recovered = await recoverAddress({ hash, signature }).catch(() => null)
  // Some hardware wallets end with 0 or 1 in place of 27 or 28.
  if (recovered && isAddressEqual(recovered, signer))
    return `0x${signature.slice(2).replace(/00$/, '1b').replace(/01$/, '1c')}`
  if (!(await withChainErrors(() => client.getCode({ address: signer })))) return null
  const answer = await unlessRefused(() =>
    client.readContract({
      address: signer,
      abi: erc1271Abi,
      functionName: 'isValidSignature',
      args: [hash, signature],
    }),
  )
  return 'value' in answer && answer.value === '0x1626ba7e' ? signature : null
}

/** @param what names the message in the error @throws NexusError `bad-signature` */
export async function requireSignature(
  chain: Pick<SigningChain, 'client'>,
  { signer, hash, what }: { signer: Address; hash: Hex; what: string },
  given: string | undefined,
  details = {},
): Promise<Hex> {
  const signature = isHex(given) && (await checkSignature(chain, signer, hash, given))
  if (signature) return signature
  throw inputError(
    'bad-signature',
    `${signer} has not signed ${what}: choose that account in the wallet. A Safe needs all its confirmations first`,
    details,
  )
}
