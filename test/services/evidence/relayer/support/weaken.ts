import { readFileSync, writeFileSync } from 'node:fs'
import type { RelayerConfig } from '@nexus/evidence/relayer/config'
import { unlockKeystore } from '@nexus/runtime/keys/keystore'
import { encryptKeystoreJson } from 'ethers'

/** Encrypts an operator's key again, so that it opens in no time: tests open it often. */
export async function weaken({ keystoreFile, passphraseFile }: RelayerConfig['operator']): Promise<void> {
  const { account, privateKey } = await unlockKeystore({ keystoreFile, passphraseFile })
  const passphrase = readFileSync(passphraseFile, 'utf8').trim()
  const scrypt = { N: 2, r: 8, p: 1 }
  writeFileSync(
    keystoreFile,
    await encryptKeystoreJson({ address: account.address, privateKey }, passphrase, { scrypt }),
  )
}
