import { concat, sha256, stringToBytes } from 'viem'

// The part of `node:crypto` that the services' modules use, for a browser. Keys never come here: wallets keep them.

const onlySha256 = (name: string) => {
  if (name !== 'sha256') throw new Error(`the browser computes SHA-256 only, not ${name}`)
}

export function createHash(name: string) {
  onlySha256(name)
  const parts: Uint8Array[] = []
  return { update: (bytes: Uint8Array) => parts.push(bytes), digest: () => sha256(concat(parts), 'bytes') }
}

export function hash(name: string, bytes: Uint8Array): string {
  onlySha256(name)
  return sha256(bytes).slice(2)
}

const BLOCK_BYTES = 64

/** RFC 2104, for keys of at most one block. */
export function createHmac(name: string, key: Uint8Array) {
  onlySha256(name)
  const padded = (mask: number) => Uint8Array.from({ length: BLOCK_BYTES }, (_, n) => (key[n] ?? 0) ^ mask)
  return {
    update(text: string) {
      const inner = sha256(concat([padded(0x36), stringToBytes(text)]), 'bytes')
      return { digest: () => sha256(concat([padded(0x5c), inner]), 'bytes') }
    },
  }
}

const refuse = () => {
  throw new Error('the browser handles no private keys and no X.509 keys')
}

export {
  refuse as createPrivateKey,
  refuse as createPublicKey,
  refuse as generateKeyPairSync,
  refuse as randomBytes,
  refuse as sign,
  refuse as verify,
}
