import { randomBytes } from 'node:crypto'
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts'
import { openSigner, testSignature, toKeyTexts } from '../signer/open.ts'
import type { Signer } from '../signer/schema.ts'
import { encryptKey } from './secret-storage.ts'

/** The texts of an account's keystore and passphrase, by file name. @param signer must sign now. Left out: a new key */
export async function createAccountFiles(signer?: Signer) {
  if (signer) {
    const { account } = await openSigner(signer)
    await testSignature(account)
    const { keystore, passphrase } = toKeyTexts(signer)
    return { address: account.address, files: { passphrase: `${passphrase}\n`, 'keystore.json': keystore } }
  }
  const privateKey = generatePrivateKey()
  const passphrase = randomBytes(32).toString('hex')
  const files = { passphrase: `${passphrase}\n`, 'keystore.json': await encryptKey(privateKey, passphrase) }
  return { address: privateKeyToAddress(privateKey), files }
}
