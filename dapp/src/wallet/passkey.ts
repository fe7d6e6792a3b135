import { p256 } from '@noble/curves/nist.js'
import { bytesToHex, concat, encodeAbiParameters, type Hex, hexToBytes, parseAbiParameters, sha256 } from 'viem'

const authentication = parseAbiParameters('bytes32, bytes32, uint256, uint256, bytes, string')

const randomBytes = (length: number) => crypto.getRandomValues(new Uint8Array(length))

/** @param id of the passkey; without it, the person chooses one. @throws DOMException `NotAllowedError` when the person says no */
async function assertionOf(challenge: BufferSource, id?: Hex) {
  const allowCredentials = id ? [{ type: 'public-key' as const, id: new Uint8Array(hexToBytes(id)) }] : []
  const publicKey = { challenge, allowCredentials, userVerification: 'required' as const }
  const { response, rawId } = (await navigator.credentials.get({ publicKey })) as PublicKeyCredential // as asked for
  return { id: bytesToHex(new Uint8Array(rawId)), response: response as AuthenticatorAssertionResponse }
}

/**
 * Has a passkey of this site sign a digest, in the form that OpenZeppelin's WebAuthn library reads.
 * @throws DOMException `NotAllowedError` when the person says no
 */
export async function signWithPasskey(digest: Hex, id?: Hex): Promise<Hex> {
  const { response } = await assertionOf(new Uint8Array(hexToBytes(digest)), id)
  const { signature, authenticatorData, clientDataJSON } = response
  const { r, s } = p256.Signature.fromBytes(new Uint8Array(signature), 'der')
  const order = p256.Point.Fn.ORDER
  const word = (value: bigint): Hex => `0x${value.toString(16).padStart(64, '0')}`
  const text = new TextDecoder().decode(clientDataJSON)
  const places = ['"challenge"', '"type"'].map(name => BigInt(text.indexOf(name)))
  return encodeAbiParameters(authentication, [
    word(r),
    word(s > order / 2n ? order - s : s), // the verifier takes the lower of two valid signatures
    places[0] ?? 0n,
    places[1] ?? 0n,
    bytesToHex(new Uint8Array(authenticatorData)),
    text,
  ])
}

export interface Passkey {
  /** By which the device finds it. */
  id: Hex
  /** Public: x ‖ y. */
  key: Hex
}

/**
 * Makes a passkey of this site.
 * @param note comes back with `findPasskey`, on every device that has the passkey
 */
export async function makePasskey(name: string, note: Hex = '0x'): Promise<Passkey> {
  // A device replaces a passkey that has the same user ID, so each one gets random bytes.
  const id = new Uint8Array(concat([randomBytes(RANDOM_BYTES), hexToBytes(note)]))
  const credential = await navigator.credentials.create({
    publicKey: {
      challenge: randomBytes(32),
      rp: { name: 'Nexus' },
      user: { id, name, displayName: name },
      pubKeyCredParams: [{ type: 'public-key', alg: P256 }],
      authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
    },
  })
  const { response, rawId } = credential as PublicKeyCredential // what was asked for
  const key = (response as AuthenticatorAttestationResponse).getPublicKey()
  if (!key) throw new Error('the passkey does not tell its public key')
  // the point stands at the end of the DER form
  return { id: bytesToHex(new Uint8Array(rawId)), key: bytesToHex(new Uint8Array(key).slice(-64)) }
}

/** Makes the passkey of a seat of the NVM. @returns its public key */
export const createPasskey = async (): Promise<Hex> => (await makePasskey('Nexus seat')).key

/** Lets the person choose a passkey of this site. A device tells no public key, but only one key fits two of its signatures. */
export async function findPasskey(): Promise<Passkey & { note: Hex }> {
  const { id, response } = await assertionOf(randomBytes(32))
  const others = signersOf((await assertionOf(randomBytes(32), id)).response)
  const key = signersOf(response).find(one => others.includes(one))
  if (!key) throw new Error('two different passkeys signed')
  return { id, key, note: bytesToHex(new Uint8Array(response.userHandle ?? new ArrayBuffer(0)).slice(RANDOM_BYTES)) }
}

/** The two public keys that a signature fits. */
function signersOf({ signature, authenticatorData, clientDataJSON }: AuthenticatorAssertionResponse): Hex[] {
  const signed = concat([new Uint8Array(authenticatorData), sha256(new Uint8Array(clientDataJSON), 'bytes')])
  const read = p256.Signature.fromBytes(new Uint8Array(signature), 'der')
  const pointOf = (bit: number) => read.addRecoveryBit(bit).recoverPublicKey(sha256(signed, 'bytes'))
  return [0, 1].map(bit => bytesToHex(pointOf(bit).toBytes(false).slice(1)))
}

/** ES256 in COSE. */
const P256 = -7
const RANDOM_BYTES = 16
