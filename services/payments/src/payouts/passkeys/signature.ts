/** Checks a passkey's signature without the chain. The contract checks more, and has the last word. */
import { createHash, createPublicKey, verify } from 'node:crypto'
import { type Address, concat, decodeAbiParameters, type Hex, hexToBytes, parseAbiParameters, slice } from 'viem'
import { digestOf, type SignedOrder } from './order.ts'

/** r, s, two places in the client's data, the authenticator's data, and the client's data. */
const ASSERTION = parseAbiParameters('bytes32, bytes32, uint256, uint256, bytes, bytes')

const bufferOf = (hex: Hex): Buffer => Buffer.from(hexToBytes(hex))
const base64url = (hex: Hex): string => bufferOf(hex).toString('base64url')

/** Whether the key that comes with an order has signed it. */
export function isSigned(chainId: number, contract: Address, { order, key, signature }: SignedOrder): boolean {
  try {
    const [r, s, , , authenticator, client] = decodeAbiParameters(ASSERTION, signature)
    if (!bufferOf(client).includes(`"challenge":"${base64url(digestOf(chainId, contract, order))}"`)) return false
    const jwk = { kty: 'EC', crv: 'P-256', x: base64url(slice(key, 0, 32)), y: base64url(slice(key, 32)) }
    const signed = Buffer.concat([bufferOf(authenticator), createHash('sha256').update(bufferOf(client)).digest()])
    const publicKey = createPublicKey({ key: jwk, format: 'jwk' })
    return verify('sha256', signed, { key: publicKey, dsaEncoding: 'ieee-p1363' }, bufferOf(concat([r, s])))
  } catch {
    return false // no assertion, or no point of the curve
  }
}
