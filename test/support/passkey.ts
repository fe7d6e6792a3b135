import { createHash, generateKeyPairSync, sign } from 'node:crypto'
import { bytesToHex, encodeAbiParameters, type Hex, hexToBytes, keccak256, parseAbiParameters, toHex } from 'viem'

const ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n
/** Flags of WebAuthn: the user is present, and verified. */
export const PRESENT = 0x01
const VERIFIED = 0x04

const sha256 = (data: string) => createHash('sha256').update(data).digest()

/** A passkey outside of a browser, written from the WebAuthn specification. */
export function newPasskey() {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const key = bytesToHex(publicKey.export({ type: 'spki', format: 'der' }).subarray(-64))
  return {
    key,
    keyHash: keccak256(key),
    sign(digest: Hex, flags = PRESENT | VERIFIED): Hex {
      const challenge = Buffer.from(hexToBytes(digest)).toString('base64url')
      const client = JSON.stringify({ type: 'webauthn.get', challenge, origin: 'https://nexus.example' })
      const authenticator = Buffer.concat([sha256('nexus.example'), Uint8Array.of(flags, 0, 0, 0, 0)])
      const signed = Buffer.concat([authenticator, sha256(client)])
      const signature = sign('sha256', signed, { key: privateKey, dsaEncoding: 'ieee-p1363' })
      const s = BigInt(bytesToHex(signature.subarray(32)))
      return encodeAbiParameters(parseAbiParameters('bytes32, bytes32, uint256, uint256, bytes, string'), [
        bytesToHex(signature.subarray(0, 32)),
        toHex(s > ORDER / 2n ? ORDER - s : s, { size: 32 }),
        BigInt(client.indexOf('"challenge"')),
        BigInt(client.indexOf('"type"')),
        bytesToHex(authenticator),
        client,
      ])
    },
  }
}
export type TestPasskey = ReturnType<typeof newPasskey>
