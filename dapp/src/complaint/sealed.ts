import { saltedHash } from '@nexus/governance/grievance/settlement'
import { bytesToHex, type Hex } from 'viem'

export { packSealed } from '@nexus/governance/grievance/sealed-link'

/** Words of which only the salted hash is on the chain. The words themselves are in the links that people send each other. */
export interface Sealed {
  text: string
  salt: Hex
}

const SALT_BYTES = 32

export const seal = (text: string): Sealed => ({
  text,
  salt: bytesToHex(crypto.getRandomValues(new Uint8Array(SALT_BYTES))),
})

/** Their hash, which is on chain. */
export const hashOf = ({ text, salt }: Sealed): Hex => saltedHash(text, salt)

/** Null for anything that `packSealed` did not write. */
export function unpackSealed(packed: string | null): Sealed | null {
  try {
    const bytes = Buffer.from(packed ?? '', 'base64url')
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes.subarray(SALT_BYTES))
    return text === '' ? null : { text, salt: bytesToHex(bytes.subarray(0, SALT_BYTES)) }
  } catch {
    return null // a link that was cut, or changed
  }
}
