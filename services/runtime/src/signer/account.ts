/** An account whose key is outside this process. */
import { sha256Hex } from '@nexus/kit/canonical'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import {
  bytesToHex,
  concat,
  domainSeparator,
  type Hex,
  hashStruct,
  hexToBytes,
  type LocalAccount,
  parseSignature,
  serializeTransaction,
  type TypedDataDefinition,
  toPrefixedMessage,
} from 'viem'
import { publicKeyToAddress, toAccount } from 'viem/accounts'

/** Both give 65 bytes: r, s and v. */
interface Backend {
  /** Signs the Keccak-256 hash of the data. */
  signData(data: Hex): Promise<Hex>
  signHash(hash: Hex): Promise<Hex>
}

export const REMOTE_SOURCE = 'web3signer'

/** Web3Signer hashes all that it signs with Keccak-256. */
export const signsDigests = (
  account: LocalAccount,
): account is LocalAccount & { sign: NonNullable<LocalAccount['sign']> } =>
  account.sign !== undefined && account.source !== REMOTE_SOURCE

/** Signs the SHA-256 of the bytes, or else the bytes as a personal message (EIP-191). */
export const signBytes = (account: LocalAccount, raw: Uint8Array): Promise<Hex> =>
  signsDigests(account) ? account.sign({ hash: sha256Hex(raw) }) : account.signMessage({ message: { raw } })

/** What EIP-712 hashes last. */
const encodeTypedData = ({ domain = {}, types, primaryType, message }: TypedDataDefinition): Hex =>
  concat(['0x1901', domainSeparator({ domain }), hashStruct({ data: message, primaryType, types })])

export const createAccount = (publicKey: Hex, { signData, signHash }: Backend): LocalAccount =>
  toAccount({
    address: publicKeyToAddress(publicKey),
    sign: ({ hash }) => signHash(hash),
    signMessage: ({ message }) => signData(toPrefixedMessage(message)),
    signTypedData: typedData => signData(encodeTypedData(typedData as TypedDataDefinition)), // without its generics
    async signTransaction(transaction, { serializer = serializeTransaction } = {}) {
      return serializer(transaction, parseSignature(await signData(await serializer(transaction))))
    },
  })

/**
 * Devices do not say which of the two keys that fit a signature is theirs, and half of them give the higher s, which chains refuse.
 * @param compact r and s
 * @returns r, the lower s and v; undefined unless this key has signed this digest
 */
export function completeSignature(compact: Uint8Array, digest: Hex, publicKey: Hex): Hex | undefined {
  const { ORDER } = secp256k1.Point.Fn
  try {
    const { r, s } = secp256k1.Signature.fromBytes(compact, 'compact')
    for (const recovery of [0, 1]) {
      const signature = new secp256k1.Signature(r, s > ORDER >> 1n ? ORDER - s : s, recovery)
      if (bytesToHex(signature.recoverPublicKey(hexToBytes(digest)).toBytes(false)) === publicKey)
        return bytesToHex(Uint8Array.of(...signature.toBytes('compact'), 27 + recovery))
    }
  } catch {
    // These bytes are nobody's signature.
  }
  return undefined
}
