/** From a `signer` to its key, and to the two files in which every service keeps one. */
import { createPrivateKey, randomBytes } from 'node:crypto'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import type { Hex, LocalAccount } from 'viem'
import { publicKeyToAddress } from 'viem/accounts'
import { z } from 'zod'
import { requirePrivate } from '../files/private-file.ts'
import { addressIn, type KeystoreFiles, type OpenKey, openExternal, openKey, readPassphrase } from '../keys/keystore.ts'
import { parseConfig, readConfig, resolveFrom } from '../service/config.ts'
import { chooseSignerForm, resolveSigner, type Signer } from './schema.ts'

/** Its paths are relative to the file. @throws NexusError `bad-config` */
export function readSignerFile(file: string): Signer {
  const json = readConfig(file, z.unknown())
  return resolveSigner(parseConfig(json, chooseSignerForm(json), file), resolveFrom(file))
}

/** In lower case. It asks no device. */
export const readSignerAddress = async (signer: Signer): Promise<Hex> =>
  'keystoreFile' in signer ? addressIn(signer) : `0x${publicKeyToAddress(signer.publicKey).slice(2).toLowerCase()}`

/** @param where names the signer in errors */
export async function openSigner(signer: Signer, where = '"signer"'): Promise<OpenKey> {
  if ('keystoreFile' in signer) return openKey(signer)
  const { keystore, passphrase } = toKeyTexts(signer)
  return openExternal(JSON.parse(keystore), where, passphrase)
}

/** Signs a text that means nothing. @throws NexusError `device-refused`, `wrong-device-key` */
export async function testSignature(account: Pick<LocalAccount, 'signMessage'>): Promise<void> {
  await account.signMessage({ message: `Nexus test signature ${randomBytes(8).toString('hex')}` })
}

/** Only the passphrase is secret, so backups, Compose and Helm treat all signers alike. */
export function toKeyTexts(signer: Signer): { keystore: string; passphrase: string } {
  const read = (file: string) => readLimited(file).toString()
  if ('keystoreFile' in signer)
    return { keystore: read(signer.keystoreFile), passphrase: readPassphrase(signer.passphraseFile) }
  const toText = (json: object) => `${JSON.stringify(json, null, 2)}\n`
  if ('command' in signer) {
    const { pinFile, ...device } = signer
    return { keystore: toText(device), passphrase: pinFile ? readPassphrase(pinFile) : '' }
  }
  const { caFile, certFile, keyFile } = signer.tls ?? {}
  const passphrase = keyFile ? randomBytes(32).toString('hex') : ''
  const tls = {
    ca: caFile && read(caFile),
    cert: certFile && read(certFile),
    key: keyFile && encryptTlsKey(keyFile, passphrase),
  }
  return { keystore: toText({ ...signer, tls }), passphrase }
}

/** Whether a service's files are those of this signer. */
export function holdsSigner(files: KeystoreFiles, signer: Signer): boolean {
  const [present, wanted] = [toKeyTexts(files), toKeyTexts(signer)]
  if (!('url' in signer && signer.tls?.keyFile))
    return present.keystore === wanted.keystore && present.passphrase === wanted.passphrase
  // The TLS key is encrypted anew each time. Its certificate tells whether it has changed.
  const withoutKey = (text: string) => text.replace(/"key": "[^"]*"/, '')
  return withoutKey(present.keystore) === withoutKey(wanted.keystore)
}

function encryptTlsKey(file: string, passphrase: string): string {
  requirePrivate(file)
  try {
    const key = createPrivateKey(readLimited(file))
    return key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase }).toString()
  } catch (cause) {
    throw inputError('bad-key', `${file} must be a private key in PEM, without a passphrase`, { file }, cause)
  }
}
