import path from 'node:path'
import { createAccountFiles } from '@nexus/runtime/keys/new-account'
import type { Signer } from '@nexus/runtime/signer/schema'
import { emit } from '../shared/output.ts'
import { writeSecrets } from '../shared/secrets.ts'

/** Makes a new account: a keystore, and the file with its passphrase. */
export async function createKey(folder: string, signer?: Signer): Promise<`0x${string}`> {
  const { address, files } = await createAccountFiles(signer)
  await writeSecrets(folder, files)
  return address
}

export async function makeKey(folder: string, { json }: { json?: true }, signer?: Signer): Promise<void> {
  const address = await createKey(folder, signer)
  const files = { keystore: path.join(folder, 'keystore.json'), passphrase: path.join(folder, 'passphrase') }
  emit(json === true, { address, ...files }, () => `${address}\nKeep ${folder} safe: nobody can make its key again.`)
}
