import { existsSync } from 'node:fs'
import path from 'node:path'
import type { Credential } from '@nexus/governance/identity/credential'
import {
  decodeCredential,
  isCredentialText,
  MAX_CREDENTIAL_CHARACTERS,
  toCredentialQr,
} from '@nexus/governance/identity/encoding'
import { createSigningKey, exportSigningKey, importSigningKey, type SigningKey } from '@nexus/governance/identity/proof'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { required } from '../shared/fields.ts'
import { readBytes, readDocument, writeJson } from '../shared/files.ts'
import { writeSecrets } from '../shared/secrets.ts'

export const credentialArgument = {
  source: required('file|link', "The credential's JSON file, or the text of its QR code"),
}

export async function readCredential(source: string): Promise<Credential> {
  if (isCredentialText(source)) return decodeCredential(source)
  if (/\.(svg|png|jpe?g)$/i.test(source))
    throw inputError(
      'bad-credential',
      `${source} is a picture: give the JSON file or the scanned text, or open it on the page #/credential`,
    )
  await readBytes(source, 4 * MAX_CREDENTIAL_CHARACTERS) // refuses a large file before it is decoded
  return decodeCredential(await readDocument(source))
}

/** The name has the hash, so a second run never replaces a file that is recorded. */
export const credentialFile = (folder: string, { claims, hash }: Credential): string =>
  path.join(folder, `${claims.holder}-${hash.slice(2, 10)}.json`)

export async function writeCredential(folder: string, credential: Credential, site: string | undefined): Promise<void> {
  const file = credentialFile(folder, credential)
  const picture = toCredentialQr(credential, site)
  if (picture === null) throw inputError('bad-site', 'the link does not fit into a QR code: use a shorter --site')
  await writeJson(file, credential.document)
  await writeFileDurably(file.replace(/json$/, 'svg'), [picture])
}

/** Reads the issuer's key, or makes one. `save` keeps a new key if it has a file. */
export async function openSigningKey(
  file: string | undefined,
): Promise<{ key: SigningKey; save?: () => Promise<void> }> {
  if (file !== undefined && existsSync(file)) return { key: importSigningKey(await readSecretJson(file)) }
  const key = createSigningKey()
  if (file === undefined) return { key }
  const text = `${JSON.stringify(exportSigningKey(key), null, 2)}\n`
  return { key, save: () => writeSecrets(path.dirname(file), { [path.basename(file)]: text }) }
}

/** The parser's own message would quote the secret. */
async function readSecretJson(file: string): Promise<unknown> {
  const text = await readDocument(file)
  try {
    return JSON.parse(text)
  } catch {
    throw inputError('bad-key', `${file} is not JSON: expected a Multikey document, or the name of a new file`, {
      file,
    })
  }
}
