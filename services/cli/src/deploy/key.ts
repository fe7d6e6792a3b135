import path from 'node:path'
import { createAccountFiles } from '@nexus/runtime/new-account'
import { emit } from '../shared/output.ts'
import { writeSecrets } from '../shared/secrets.ts'

/** Makes a new account: a keystore, and the file with its passphrase. */
export async function createKey(folder: string): Promise<`0x${string}`> {
  const { address, files } = await createAccountFiles()
  await writeSecrets(folder, files)
  return address
}

export async function makeKey(folder: string, { json }: { json?: true }): Promise<void> {
  const address = await createKey(folder)
  const files = { keystore: path.join(folder, 'keystore.json'), passphrase: path.join(folder, 'passphrase') }
  emit(json === true, { address, ...files }, () => `${address}\nKeep ${folder} safe: nobody can make its key again.`)
}
