import { randomBytes } from 'node:crypto'
import path from 'node:path'
import { encryptKey } from '@nexus/runtime/keystore'
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts'
import { emit } from '../shared/output.ts'
import { writeSecrets } from '../shared/secrets.ts'

/** Makes a new account: a keystore, and the file with its passphrase. */
export async function createKey(folder: string): Promise<`0x${string}`> {
  const privateKey = generatePrivateKey()
  const secret = randomBytes(32).toString('hex')
  const keystore = await encryptKey(privateKey, secret)
  await writeSecrets(folder, { passphrase: `${secret}\n`, 'keystore.json': keystore })
  return privateKeyToAddress(privateKey)
}

export async function makeKey(folder: string, { json }: { json?: true }): Promise<void> {
  const address = await createKey(folder)
  const files = { keystore: path.join(folder, 'keystore.json'), passphrase: path.join(folder, 'passphrase') }
  emit(json === true, { address, ...files }, () => `${address}\nKeep ${folder} safe: nobody can make its key again.`)
}
