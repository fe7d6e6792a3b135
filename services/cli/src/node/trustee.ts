/** A trustee's export: what successors need to pay the buyers of an insurer that has gone. It takes only what is listed here. */
import { existsSync, globSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { parseGenerationFolder } from '@nexus/chain/generations'
import { names } from '@nexus/deploy/apply/folder'
import { inputError, NexusError } from '@nexus/kit/errors'
import { adoptBook, exportBook } from '@nexus/payments/bridge/book/export'
import { payments } from '@nexus/payments/bridge/role'
import { readBridgeConfig } from '@nexus/payments/formats/config/bridge'
import { downloadBackup } from '@nexus/runtime/backup/archive'
import { openBackupCipher } from '@nexus/runtime/backup/cipher'
import { backupSchema, resolveBackup } from '@nexus/runtime/backup/config'
import { copyPrivately, writeJson } from '@nexus/runtime/backup/create'
import { isInside, namedFiles, readSettings } from '@nexus/runtime/backup/named-files'
import { listFolder } from '@nexus/runtime/backup/plan'
import { newFolder } from '@nexus/runtime/files/new-folder'
import { CARDS_FILE } from '@nexus/runtime/network/card'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { NODE_FILE, readConfig, resolveFrom } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { emit } from '../shared/output.ts'
import { openArchive, sendToBucket } from './backup-bucket.ts'
import { knownServices } from './backup-scope.ts'

const HOME = 'home'
const NETWORK_FILE = 'network.json'

/** The cards of partners, and the files of rails. */
function listNamedFiles(root: string): string[] {
  const rules = { 'operators.*.card': 'fixed', 'generations.*.operators.*.card': 'fixed', 'rails.*': 'fixed' } as const
  try {
    return namedFiles(readSettings(path.join(root, NETWORK_FILE)), rules, root)
      .filter(({ setting, file }) => /\.card$|^rails\.\d+$/.test(setting) && isInside(root, file))
      .map(({ file }) => path.relative(root, file))
  } catch (error) {
    if (error instanceof NexusError) return [] // a half-edited file must not keep the book from the trustee
    throw error
  }
}

/** These are in version control or on the site, and both can go with the insurer. The stores have the lists of its groups. */
function copyPublicFiles(root: string, out: string): void {
  if (!existsSync(path.join(root, names.lock))) return
  const stores = path.join(names.site, 'stores')
  const files = [
    ...globSync(`{,generation-*/}{${[NETWORK_FILE, names.lock, names.manifest, CARDS_FILE]}}`, { cwd: root }),
    ...listNamedFiles(root),
    ...listFolder(path.join(root, stores)).files.map(name => path.join(stores, name)),
  ]
  for (const name of files.filter(one => !one.endsWith('.tmp')))
    if (existsSync(path.join(root, name))) copyPrivately(path.join(root, name), path.join(out, name))
}

function createExport(node: string, out: string): { books: number } {
  let books = 0
  for (const { name, configFile } of knownServices(node).filter(({ role }) => role === payments)) {
    const parent = path.dirname(path.relative(node, path.dirname(configFile)))
    const usual = path.join(out, HOME, parseGenerationFolder(parent) ? parent : '')
    const home = existsSync(path.join(usual, 'payees.key')) ? path.join(out, HOME, `bridge-${name}`) : usual
    if (exportBook(readBridgeConfig(configFile).vault, home)) books++
  }
  if (books === 0)
    throw inputError('no-ledger', `${node} has no book for a trustee: start its bridge that sells, or remove "trustee"`)
  // The books come first, so the export has every list that they know.
  copyPublicFiles(path.dirname(node), out)
  return { books }
}

export async function exportForTrustee({
  dir,
  config,
  json,
}: {
  dir: string
  config?: string
  json?: true
}): Promise<void> {
  if (config !== undefined)
    throw inputError('usage', '--trustee exports the books of a whole node: give --dir in place of --config')
  const { trustee, backup } = readNodeConfig(dir)
  if (!trustee)
    throw inputError('bad-config', `${path.join(dir, NODE_FILE)} has no "trustee": see docs/how-to/backup.md`)
  if (
    backup &&
    existsSync(backup.keyFile) &&
    openBackupCipher(backup.keyFile).id === openBackupCipher(trustee.keyFile).id
  )
    throw inputError(
      'bad-config',
      `${trustee.keyFile} has the key of your backups, which opens every key of the node: make another for the trustee`,
    )
  const node = path.resolve(dir)
  const result = await sendToBucket(node, 'trustee', trustee, async out => createExport(node, out))
  emit(
    json === true,
    result,
    () =>
      `The trustee's export ${result.snapshot} is in ${result.bucket}, encrypted. It has no account's key and no login.`,
  )
}

/** @param file any JSON file with the section `trustee` */
export async function restoreForTrustee(
  file: string,
  options: { dir: string; snapshot?: string; json?: true },
): Promise<void> {
  const { trustee } = readConfig(file, z.object({ trustee: backupSchema }))
  const archive = openArchive(resolveBackup(trustee, resolveFrom(file)), 'trustee')
  const [folder, snapshot] = await newFolder(options.dir, async temporary => {
    const name = await downloadBackup(archive, temporary, options.snapshot)
    const homes = globSync(`${HOME}/{,*/}payees.key`, { cwd: temporary }).map(key => path.dirname(key))
    if (homes.length === 0)
      throw inputError('not-a-backup', `${name} is no trustee's export: check "s3.url" and "keyFile" in ${file}`)
    for (const home of homes) adoptBook(path.join(temporary, home), path.resolve(options.dir, home))
    // Apply makes new keys only on the machine that has a node.
    mkdirSync(path.join(temporary, names.node), { mode: 0o700 })
    writeJson(path.join(temporary, names.node, NODE_FILE), { roles: {} })
    writeFileSync(path.join(temporary, '.gitignore'), `/${HOME}/\n/${names.node}/\n`)
    return name
  })
  const home = path.join(folder, HOME)
  emit(options.json === true, { folder, home, snapshot }, () =>
    [
      `Restored the trustee's export ${snapshot} into ${folder}. It names people, so keep it private.`,
      `Commands find its book with NEXUS_HOME=${home}. To pay from it, follow "Pay as a successor" in docs/how-to/backup.md.`,
    ].join('\n'),
  )
}
