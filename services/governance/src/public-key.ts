/** Public keys of seats, as the ERC-7913 verifiers take them. Unlike `private-key.ts`, this needs no Node. */
import { decodeAbiParameters, type Hex, parseAbiParameters, size } from 'viem'

export const rsaKeyLayout = parseAbiParameters('bytes exponent, bytes modulus')
/** The shortest key that the verifier takes. */
export const MIN_RSA_BITS = 2048

/** Names the algorithm of a key from its form. Only the verifier knows for certain. */
export function keyAlgorithm(publicKey: Hex): string | null {
  if (size(publicKey) === 64) return 'P-256'
  if (size(publicKey) === 32) return 'SLH-DSA-SHA2-128s'
  try {
    const [, modulus] = decodeAbiParameters(rsaKeyLayout, publicKey)
    return size(modulus) * 8 < MIN_RSA_BITS ? null : `RSA ${size(modulus) * 8}`
  } catch {
    return null
  }
}
