import { chmodSync, copyFileSync, cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { openStore } from '@nexus/runtime/sqlite'
import { collectionFolder } from '../../packs/collection.ts'
import { readRelayerConfig } from '../config.ts'
import { beginRecovery, markFirst } from '../recovery.ts'
import { migrations } from '../state.ts'
import { operatorFiles } from './files.ts'
import { newFolder } from './new-folder.ts'
import { copyDatabase } from './snapshot.ts'

/**
 * Copies what a relayer needs into a new folder: configuration, keys, certificates, own copies of sources, collected answers, and the
 * database. Without the passphrase and logins, so that whoever finds the copy can sign nothing, and without the packs, which peers have.
 * @returns the folder
 */
export async function backUp(configFile: string, out: string): Promise<string> {
  const { operator, tls, sources, storeDir, databaseFile } = readRelayerConfig(configFile)
  const [folder] = await newFolder(out, temporary => {
    const config = JSON.parse(readFileSync(configFile, 'utf8')) // parsed by readRelayerConfig above
    /** @returns the name that the configuration of the copy has for the file */
    const copy = (from: string, name: string) => {
      const to = path.join(temporary, name)
      mkdirSync(path.dirname(to), { recursive: true })
      copyFileSync(from, to)
      return name
    }
    config.operator = {
      keystoreFile: copy(operator.keystoreFile, operatorFiles.keystore),
      passphraseFile: operatorFiles.passphrase,
      pqKeyFile: copy(operator.pqKeyFile, operatorFiles.pqKey),
    }
    if (tls)
      config.tls = {
        certFile: copy(tls.certFile, operatorFiles.certificate),
        keyFile: copy(tls.keyFile, operatorFiles.certificateKey),
        caFile: copy(tls.caFile, operatorFiles.authorities),
      }
    for (const [dataset, access] of Object.entries(sources))
      if (access.kind === 'pinned')
        config.sources[dataset].path = copy(access.path, path.join('sources', dataset, path.basename(access.path)))
    config.storeDir = operatorFiles.packs
    // the source has forgotten these, and a peer's are not this operator's own
    if (existsSync(collectionFolder(storeDir)))
      cpSync(collectionFolder(storeDir), collectionFolder(path.join(temporary, operatorFiles.packs)), {
        recursive: true,
      })
    config.databaseFile = operatorFiles.database
    const registration = path.join(path.dirname(configFile), operatorFiles.registration)
    if (existsSync(registration)) copy(registration, operatorFiles.registration)
    copyDatabase(databaseFile, path.join(temporary, operatorFiles.database))
    writeFileSync(path.join(temporary, operatorFiles.config), `${JSON.stringify(config, null, 2)}\n`)
  })
  return folder
}

/**
 * Makes a relayer's folder from a backup, without the passphrase if none is given. The relayer may have signed since, so the database is marked: see recovery.ts.
 * @returns the folder
 */
export async function restore(backup: string, passphraseFile: string | undefined, out: string): Promise<string> {
  const configFile = path.join(backup, operatorFiles.config)
  readRelayerConfig(configFile)
  const [folder] = await newFolder(out, temporary => {
    cpSync(backup, temporary, { recursive: true })
    chmodSync(temporary, 0o700)
    const passphrase = path.join(temporary, operatorFiles.passphrase)
    if (passphraseFile !== undefined) {
      copyFileSync(passphraseFile, passphrase)
      chmodSync(passphrase, 0o600)
    }
    const database = openStore(path.join(temporary, operatorFiles.database), migrations)
    try {
      database.atomically(() => {
        markFirst(database)
        beginRecovery(database)
      })
    } finally {
      database.close()
    }
  })
  return folder
}
