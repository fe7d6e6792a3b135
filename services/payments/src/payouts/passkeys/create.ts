import { writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Manifest } from '@nexus/chain/manifest'
import { newFolder } from '@nexus/runtime/files/new-folder'
import { toWei } from '@nexus/runtime/gas/fees'
import { createKeystore } from '@nexus/runtime/keys/keystore'
import { type Address, formatEther } from 'viem'
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts'
import { listBudgets } from './budget.ts'
import { chainOf, limitsSchema } from './config.ts'
import { accountsAddress } from './deploy.ts'
import { MEMBERS_FILE } from './role.ts'

export interface NewGasPayer {
  /** Must not exist, or be empty. */
  folder: string
  rpcUrls: readonly string[]
  manifest: Manifest
  port: number
  maxGweiPerGas: number
  /** The PasskeyAccounts that people have already; else that of this version. */
  accounts?: Address | undefined
}

/** Makes the account and the configuration of a gas payer: all of it, or nothing. @throws NexusError `folder-not-empty` */
export async function createGasPayer(options: NewGasPayer) {
  const { rpcUrls, manifest, port, maxGweiPerGas, accounts = accountsAddress() } = options
  const privateKey = generatePrivateKey()
  const { keystore, passphrase } = await createKeystore(privateKey)
  const limits = limitsSchema.parse({})
  const config = {
    account: { keystoreFile: 'keystore.json', passphraseFile: 'passphrase' },
    chain: chainOf(manifest, rpcUrls, accounts),
    limits,
    transactions: { mostGweiPerGas: maxGweiPerGas },
    membersFile: MEMBERS_FILE,
    listen: { port },
    databaseFile: 'gas-payer.db',
  }
  const [folder] = await newFolder(options.folder, temporary => {
    const write = (name: string, text: string, mode: number) =>
      writeFileSync(path.join(temporary, name), text, { mode, flag: 'wx' })
    write('keystore.json', keystore, 0o600)
    write('passphrase', `${passphrase}\n`, 0o600)
    write(MEMBERS_FILE, '', 0o644)
    write('gas-payer.json', `${JSON.stringify(config, null, 2)}\n`, 0o640)
  })
  const gasPerDay = listBudgets(config.chain).reduce((sum, name) => sum + limits[`${name}PerDay`], 0)
  return {
    folder,
    address: privateKeyToAddress(privateKey),
    config: path.join(folder, 'gas-payer.json'),
    accounts,
    maxEtherPerDay: formatEther(BigInt(gasPerDay) * toWei(maxGweiPerGas)),
  }
}
