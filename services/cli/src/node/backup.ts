import {
  chmodSync,
  closeSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import { newFolder } from '@nexus/evidence/relayer/operator/new-folder'
import { copyStore } from '@nexus/evidence/relayer/operator/snapshot'
import { NODE_FILE } from '@nexus/runtime/config'
import { type NodeConfig, readNodeConfig } from '@nexus/runtime/node/config'
import { emit } from '../shared/output.ts'
import { servicesOf, wordsFor } from './roles.ts'

interface Options {
  dir: string
  json?: true
}

export async function backUpNode({ dir, out, json }: Options & { out: string }): Promise<void> {
  const config = readNodeConfig(dir)
  const left = new Map<string, string>()
  const [folder] = await newFolder(out, async temporary => {
    const copied: NodeConfig['roles'] = {}
    for (const { name, words, role, configFile } of servicesOf(dir, config)) {
      const backup = role?.backup
      if (!role || backup?.kind === 'never') {
        left.set(name, backup?.kind === 'never' ? backup.reason : 'the node does not know its files')
        continue
      }
      const to = path.join(temporary, name)
      if (backup?.kind === 'own') await backup.copy(configFile, to)
      else copyFolder(path.dirname(configFile), to, backup?.folder)
      const ownWords = wordsFor(role, path.join(name, path.basename(configFile)))
      copied[name] = [...ownWords, ...words.slice(ownWords.length)]
    }
    const written = JSON.parse(readFileSync(path.join(dir, NODE_FILE), 'utf8')) as object // its schema has passed
    writeFileSync(path.join(temporary, NODE_FILE), `${JSON.stringify({ ...written, roles: copied }, null, 2)}\n`)
  })
  emit(json === true, { folder, left: [...left.keys()] }, () =>
    [
      `${folder} has everything but passphrases, packs and an indexer's database. Keep the passphrases elsewhere.`,
      ...[...left].map(([name, reason]) => `${name} is not in it: ${reason}.`),
    ].join('\n'),
  )
}

const SQLITE = 'SQLite format 3\0'

function isDatabase(file: string): boolean {
  const start = Buffer.alloc(SQLITE.length)
  const opened = openSync(file, 'r')
  readSync(opened, start)
  closeSync(opened)
  return start.toString('latin1') === SQLITE
}

/** Copies the folder of a service that may be running, without its passphrase. */
function copyFolder(from: string, to: string, leftOut?: string): void {
  mkdirSync(to, { recursive: true, mode: 0o700 })
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const [source, copy] = [path.join(from, entry.name), path.join(to, entry.name)]
    if (entry.name === leftOut) continue
    if (entry.isDirectory()) copyFolder(source, copy)
    else if (!entry.isFile() || entry.name === 'passphrase' || entry.name.endsWith('-journal')) continue
    else if (isDatabase(source)) copyStore(source, copy)
    else copyFileSync(source, copy)
  }
}

export async function restoreNode(backup: string, { dir, json }: Options): Promise<void> {
  const config = readNodeConfig(backup)
  const [folder] = await newFolder(dir, async temporary => {
    for (const { name, role } of servicesOf(backup, config)) {
      const [from, to] = [path.join(backup, name), path.join(temporary, name)]
      if (role?.backup?.kind === 'own') await role.backup.restore(from, to)
      else cpSync(from, to, { recursive: true })
      chmodSync(to, 0o700)
    }
    copyFileSync(path.join(backup, NODE_FILE), path.join(temporary, NODE_FILE))
  })
  const passphrases = Object.keys(config.roles)
    .filter(name => existsSync(path.join(folder, name, 'keystore.json')))
    .map(name => path.join(folder, name, 'passphrase'))
  emit(json === true, { folder, passphrases }, () =>
    [
      `${folder} is ready. Make sure that the old node does not run any more.`,
      ...(passphrases.length > 0 ? ['Put the passphrases back, readable by you only:'] : []),
      ...passphrases.map(file => `  ${file}`),
      `Then start it: nexus node run --dir ${dir}`,
    ].join('\n'),
  )
}
