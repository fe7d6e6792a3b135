import { randomBytes } from 'node:crypto'
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts'
import { encryptKey } from './secret-storage.ts'

/** A new account: the texts of its keystore and of a random passphrase, by file name. */
export async function createAccountFiles() {
  const privateKey = generatePrivateKey()
  const passphrase = randomBytes(32).toString('hex')
  const files = { passphrase: `${passphrase}\n`, 'keystore.json': await encryptKey(privateKey, passphrase) }
  return { address: privateKeyToAddress(privateKey), files }
}
