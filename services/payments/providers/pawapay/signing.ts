import { createHash, createPrivateKey, type KeyObject, sign } from 'node:crypto'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { httpbis } from 'http-message-signatures'
import { z } from 'zod'

/** `keyFile`: our private key (PEM). `keyId`: the name of its public key in the dashboard of pawaPay. */
export const signingSchema = z.strictObject({
  keyFile: z.string().min(1),
  keyId: z.string().regex(/^[ -~]+$/, 'must be the name of the key in the dashboard, in ASCII'),
})
export type Signing = z.infer<typeof signingSchema>

const ALGORITHMS: Readonly<Record<string, { alg: string; hash: string }>> = {
  prime256v1: { alg: 'ecdsa-p256-sha256', hash: 'sha256' },
  secp384r1: { alg: 'ecdsa-p384-sha384', hash: 'sha384' },
  rsa: { alg: 'rsa-v1_5-sha256', hash: 'sha256' },
}
const FIELDS = ['@method', '@authority', '@path', 'signature-date', 'content-digest', 'content-type']
const VALID_MS = 60_000

/**
 * Signs POST requests by RFC 9421, as https://docs.pawapay.io/v2/docs/signatures asks.
 * @returns a function that gives the headers of one request with a JSON body
 * @throws NexusError `bad-config`
 */
export function requestSigner({ keyFile, keyId }: Signing, clock: () => number) {
  const key = readKey(keyFile)
  const algorithm = ALGORITHMS[key.asymmetricKeyDetails?.namedCurve ?? key.asymmetricKeyType ?? '']
  if (!algorithm)
    throw inputError('bad-config', `${keyFile}: pawaPay takes only P-256, P-384 and RSA keys`, { file: keyFile })
  // The RFC writes an ECDSA signature as r and s, and so does the library's signer. pawaPay's own examples for Node and Java write DER.
  const signer = {
    id: keyId,
    alg: algorithm.alg,
    sign: async (base: Buffer) => sign(algorithm.hash, base, key),
  }
  return async (url: string, body: Uint8Array): Promise<Record<string, string>> => {
    const created = new Date(clock())
    const headers: Record<string, string> = {
      'content-type': 'application/json',
      'content-digest': `sha-512=:${createHash('sha512').update(body).digest('base64')}:`,
      'signature-date': created.toISOString(),
    }
    const signed = await httpbis.signMessage(
      {
        key: signer,
        name: 'sig-pp',
        fields: FIELDS,
        params: ['alg', 'keyid', 'created', 'expires'],
        paramValues: { created, expires: new Date(created.getTime() + VALID_MS) },
      },
      { method: 'POST', url, headers },
    )
    return signed.headers
  }
}

function readKey(file: string): KeyObject {
  try {
    return createPrivateKey(readLimited(file))
  } catch (cause) {
    throw inputError('bad-config', `${file} must be a private key in PEM form, without a passphrase`, { file }, cause)
  }
}
