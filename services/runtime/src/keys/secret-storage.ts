import {
  createCipheriv,
  createDecipheriv,
  pbkdf2,
  randomBytes,
  randomUUID,
  type ScryptOptions,
  scrypt,
  timingSafeEqual,
} from 'node:crypto'
import { promisify } from 'node:util'
import { explainIssues } from '@nexus/kit/issues'
import { concat, keccak256 } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { z } from 'zod'

const CIPHER = 'aes-128-ctr'
const KEY_BYTES = 32

const hex = z
  .string()
  .regex(/^(0x)?([0-9a-f]{2})*$/, 'hexadecimal')
  .transform(text => Buffer.from(text.replace(/^0x/, ''), 'hex'))
const count = z.coerce.number().int().positive()
const length = z.coerce.number().pipe(z.literal(KEY_BYTES))

const encrypted = { cipher: z.literal(CIPHER), cipherparams: z.object({ iv: hex }), ciphertext: hex, mac: hex }
const schema = z.object({
  address: hex.optional(),
  crypto: z.discriminatedUnion('kdf', [
    z.object({
      ...encrypted,
      kdf: z.literal('scrypt'),
      kdfparams: z.object({ salt: hex, n: count, r: count, p: count, dklen: length }),
    }),
    z.object({
      ...encrypted,
      kdf: z.literal('pbkdf2'),
      kdfparams: z.object({ salt: hex, c: count, prf: z.enum(['hmac-sha256', 'hmac-sha512']), dklen: length }),
    }),
  ]),
})
/** Of scrypt or PBKDF2. */
type Derivation = z.infer<typeof schema>['crypto']['kdfparams']

const scryptAsync = promisify<string, Buffer, number, ScryptOptions, Buffer>(scrypt)

function deriveKey(passphrase: string, parameters: Derivation): Promise<Buffer> {
  const secret = passphrase.normalize('NFKC')
  if ('c' in parameters) {
    const { salt, c, prf } = parameters
    return promisify(pbkdf2)(secret, salt, c, KEY_BYTES, prf.replace('hmac-', ''))
  }
  const { salt, n, r, p } = parameters
  return scryptAsync(secret, salt, KEY_BYTES, { N: n, r, p, maxmem: 2 ** 25 + 256 * n * r * p })
}

/** The first half of the derived key encrypts, the second proves the passphrase. */
const macOf = (key: Buffer, ciphertext: Buffer) =>
  Buffer.from(keccak256(concat([key.subarray(16), ciphertext]), 'bytes'))

/** Without what the file says, as an error of JSON.parse has it: somebody may take the file of a bare key for it. */
function parse(text: string): unknown {
  try {
    return JSON.parse(text.toLowerCase())
  } catch {
    throw new Error('it is not JSON')
  }
}

/**
 * The private key in a file of Web3 secret storage, version 3. Case is ignored: some programs write `Crypto`, or an address with a checksum.
 * @throws Error that says what is wrong with the file or the passphrase
 */
export async function decryptKey(text: string, passphrase: string): Promise<`0x${string}`> {
  const document = parse(text)
  const parsed = schema.safeParse(document)
  if (!parsed.success) throw new Error(explainIssues(parsed.error, document)[0])
  const { address, crypto } = parsed.data
  const key = await deriveKey(passphrase, crypto.kdfparams)
  const mac = macOf(key, crypto.ciphertext)
  if (mac.length !== crypto.mac.length || !timingSafeEqual(mac, crypto.mac)) throw new Error('incorrect passphrase')
  const decipher = createDecipheriv(CIPHER, key.subarray(0, 16), crypto.cipherparams.iv)
  const privateKey =
    `0x${Buffer.concat([decipher.update(crypto.ciphertext), decipher.final()]).toString('hex')}` as const
  if (address && privateKeyToAddress(privateKey).toLowerCase() !== `0x${address.toString('hex')}`)
    throw new Error('its address does not belong to its key')
  return privateKey
}

/** Writes what `decryptKey` reads. @param cost of scrypt, a power of 2: what each guess of the passphrase costs */
export async function encryptKey(privateKey: `0x${string}`, passphrase: string, cost = 2 ** 17): Promise<string> {
  const kdfparams = { salt: randomBytes(32), n: cost, r: 8, p: 1, dklen: KEY_BYTES } as const
  const key = await deriveKey(passphrase, kdfparams)
  const iv = randomBytes(16)
  const cipher = createCipheriv(CIPHER, key.subarray(0, 16), iv)
  const ciphertext = Buffer.concat([cipher.update(privateKey.slice(2), 'hex'), cipher.final()])
  return JSON.stringify({
    version: 3,
    id: randomUUID(),
    address: privateKeyToAddress(privateKey).slice(2).toLowerCase(),
    crypto: {
      cipher: CIPHER,
      cipherparams: { iv: iv.toString('hex') },
      ciphertext: ciphertext.toString('hex'),
      mac: macOf(key, ciphertext).toString('hex'),
      kdf: 'scrypt',
      kdfparams: { ...kdfparams, salt: kdfparams.salt.toString('hex') },
    },
  })
}
