import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts'
import { openSigner, testSignature, toKeyTexts } from '../signer/open.ts'
import type { Signer } from '../signer/schema.ts'
import { createKeystore } from './secret-storage.ts'

/** The texts of an account's keystore and passphrase, by file name. @param signer must sign now. Left out: a new key */
export async function createAccountFiles(signer?: Signer) {
  if (signer) {
    const { account } = await openSigner(signer)
    await testSignature(account)
    const { keystore, passphrase } = toKeyTexts(signer)
    return { address: account.address, files: { passphrase: `${passphrase}\n`, 'keystore.json': keystore } }
  }
  const privateKey = generatePrivateKey()
  const { keystore, passphrase } = await createKeystore(privateKey)
  const files = { passphrase: `${passphrase}\n`, 'keystore.json': keystore }
  return { address: privateKeyToAddress(privateKey), files }
}
