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
import { backUp, restore } from '@nexus/evidence/relayer/operator/backup'
import { newFolder } from '@nexus/evidence/relayer/operator/new-folder'
import { copyStore } from '@nexus/evidence/relayer/operator/snapshot'
import { NODE_FILE } from '@nexus/runtime/config'
import { type NodeConfig, readNodeConfig } from '@nexus/runtime/node/config'
import { emit } from '../shared/output.ts'
import { type KnownRole, roleOf, roles, wordsFor } from './roles.ts'

interface Options {
  dir: string
  json?: true
}

/** An old copy of a ledger of payments could pay people twice, so it is never made here. */
const isCopied = ({ role }: KnownRole): boolean => role !== roles['payments'] && role !== roles['payment-member']

export async function backUpNode({ dir, out, json }: Options & { out: string }): Promise<void> {
  const config = readNodeConfig(dir)
  const left: string[] = []
  const [folder] = await newFolder(out, async temporary => {
    const copied: NodeConfig['roles'] = {}
    for (const [name, words] of Object.entries(config.roles)) {
      const known = roleOf(words)
      if (!known || !isCopied(known)) {
        left.push(name)
        continue
      }
      const file = path.resolve(dir, known.configFile)
      const to = path.join(temporary, name)
      if (known.role === roles['relayer']) await backUp(file, to)
      else copyFolder(path.dirname(file), to, known.role.cache)
      const ownWords = wordsFor(known.role, known.role.run, path.join(name, path.basename(file)))
      copied[name] = [...ownWords, ...words.slice(ownWords.length)]
    }
    const written = JSON.parse(readFileSync(path.join(dir, NODE_FILE), 'utf8')) as object // its schema has passed
    writeFileSync(path.join(temporary, NODE_FILE), `${JSON.stringify({ ...written, roles: copied }, null, 2)}\n`)
  })
  emit(json === true, { folder, left }, () =>
    [
      `${folder} has everything but passphrases, packs and an indexer's database. Keep the passphrases elsewhere.`,
      ...left.map(name => `${name} is not in it: an old copy could pay people twice. Keep its data in PostgreSQL.`),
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
    for (const [name, words] of Object.entries(config.roles)) {
      const [from, to] = [path.join(backup, name), path.join(temporary, name)]
      if (roleOf(words)?.role === roles['relayer']) await restore(from, undefined, to)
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
