/** Where a key is. It names files with secrets, and holds none. */
import { z } from 'zod'

const fileName = z.string().min(1)
const DEFAULT_TIMEOUT_MS = 10_000

/** Web3Signer lists its keys without the leading 04. */
const publicKey = z
  .string()
  .regex(/^0x(04)?[0-9a-fA-F]{128}$/, 'an uncompressed secp256k1 key: 0x04 and 128 hex digits')
  .transform((text): `0x${string}` => `0x04${text.slice(-128).toLowerCase()}`)
const timeoutMs = z.int().min(1).max(600_000).default(DEFAULT_TIMEOUT_MS)

/** What a service has in the place of its keystore. The passphrase is the PIN. */
export const deviceSchema = z.strictObject({
  publicKey,
  command: z.array(z.string()).min(1).describe('It reads a digest of 32 bytes, and writes r and s as 64 bytes'),
  timeoutMs,
})

/** The same for a remote signer. `tls` has PEM texts, and the passphrase decrypts its key. */
export const remoteSchema = z.strictObject({
  publicKey,
  url: z.url({ protocol: /^https?$/, error: 'an http(s) URL' }).describe('Of Web3Signer in eth1 mode'),
  tls: z.strictObject({ ca: z.string(), cert: z.string(), key: z.string() }).partial().optional(),
  timeoutMs,
})

const tlsFiles = z
  .strictObject({ caFile: fileName, certFile: fileName, keyFile: fileName })
  .partial()
  .refine(({ certFile, keyFile }) => !certFile === !keyFile, '"certFile" and "keyFile" together')

const forms = {
  keystore: z.strictObject({ keystoreFile: fileName, passphraseFile: fileName }),
  device: deviceSchema.extend({ pinFile: fileName.optional() }),
  remote: remoteSchema.extend({ tls: tlsFiles.optional() }),
}

export const signerSchema = z
  .union([forms.keystore, forms.device, forms.remote])
  .describe('A keystore, a device, or a remote signer')
export type Signer = z.infer<typeof signerSchema>

/** The form that the author meant, so that an error can name the field. */
export function chooseSignerForm(json: unknown): z.ZodType<Signer> {
  const has = (field: string) => typeof json === 'object' && json !== null && field in json
  if (has('command')) return forms.device
  return has('url') || has('publicKey') ? forms.remote : forms.keystore
}

/** @param at where a relative path leads */
export function resolveSigner(signer: Signer, at: (file: string) => string): Signer {
  if ('keystoreFile' in signer)
    return { keystoreFile: at(signer.keystoreFile), passphraseFile: at(signer.passphraseFile) }
  if ('command' in signer) return { ...signer, pinFile: signer.pinFile && at(signer.pinFile) }
  const files = Object.entries(signer.tls ?? {}).map(([name, file]) => [name, file && at(file)])
  return { ...signer, tls: Object.fromEntries(files) }
}
