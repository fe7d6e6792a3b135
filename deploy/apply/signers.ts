/** Keeps the key files of a service in line with its `signer`. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { addressIn } from '@nexus/runtime/keys/keystore'
import { createAccountFiles } from '@nexus/runtime/keys/new-account'
import { holdsSigner, readSignerAddress } from '@nexus/runtime/signer/open'
import { resolveSigner, type Signer } from '@nexus/runtime/signer/schema'

export function hasFiles(signer: Signer): boolean {
  let hasAll = true
  resolveSigner(signer, file => {
    hasAll &&= existsSync(file)
    return file
  })
  return hasAll
}

/**
 * A key can move, and a URL or PIN can change. The service has its own copies, so the signer's files may be gone.
 * @returns what updates the folder, if it differs
 * @throws NexusError `cannot-change` for another key
 */
export async function planSignerUpdate(folder: string, signer: Signer, remedy: string) {
  const own = {
    keystoreFile: path.join(folder, operatorFiles.keystore),
    passphraseFile: path.join(folder, operatorFiles.passphrase),
  }
  if ('keystoreFile' in signer && !hasFiles(signer)) return undefined
  const [present, wanted] = await Promise.all([addressIn(own), readSignerAddress(signer)])
  if (present !== wanted)
    throw inputError(
      'cannot-change',
      `${folder} has the key of ${present}, and its signer that of ${wanted}: ${remedy}`,
    )
  if (!hasFiles(signer) || holdsSigner(own, signer)) return undefined
  return async () => {
    for (const [name, text] of Object.entries((await createAccountFiles(signer)).files))
      await writeFileDurably(path.join(folder, name), [text], 0o600)
  }
}
