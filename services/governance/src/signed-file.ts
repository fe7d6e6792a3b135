import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { type Address, getAddress, type Hex, isAddress, recoverAddress, size } from 'viem'
import { z } from 'zod'
import { isSignedBy } from './private-key.ts'

/** Fields of files that seats sign and pass on. */
export const address: z.ZodType<Address> = z
  .string()
  .refine(text => isAddress(text), 'an address')
  .transform(text => getAddress(text))
export const hash = z.string().regex(/^0x[0-9a-f]{64}$/, 'a lower-case 32-byte hash') as unknown as z.ZodType<Hex>
export const hex = z.string().regex(/^0x([0-9a-f]{2})+$/, 'lower-case hexadecimal') as unknown as z.ZodType<Hex>
export const seatId = z.int().min(0).max(6)
export const seatEpoch = z
  .int()
  .min(1)
  .max(2 ** 32 - 1)

function isTime(text: string): boolean {
  try {
    return formatUtcSeconds(parseUtcSeconds(text)) === text
  } catch {
    return false
  }
}
/** Unix seconds, written as people read them. */
export const time = z.string().refine(isTime, 'a UTC time such as 2026-03-20T00:00:00Z').transform(parseUtcSeconds)

/** Whose signature it is, as far as that can be told without the chain. */
export const signer = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('account'), address }),
  z.strictObject({ kind: z.literal('p256'), publicKey: hex }),
  z.strictObject({ kind: z.literal('rsa'), publicKey: hex }),
  z.strictObject({ kind: z.literal('slh-dsa'), publicKey: hex }),
  /** Whose code says by ERC-1271 what is its signature. */
  z.strictObject({ kind: z.literal('contract'), address }),
  z.strictObject({ kind: z.literal('other') }),
])
export type Signer = z.infer<typeof signer>

/** Checks a signature as far as possible without the chain, which alone knows contracts and other verifiers. */
export async function isSignedRight(digest: Hex, by: Signer, signature: Hex): Promise<boolean> {
  if (by.kind === 'other' || by.kind === 'contract') return true
  if (by.kind !== 'account') return isSignedBy(by.kind, by.publicKey, digest, signature)
  if (size(signature) !== 65) return false
  return recoverAddress({ hash: digest, signature }).then(
    address => address === by.address,
    () => false,
  )
}
