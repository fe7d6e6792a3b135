/** The network's folder belongs in version control, and the secrets in it do not. */

import { spawnSync } from 'node:child_process'
import { globSync } from 'node:fs'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { findBookFile } from '@nexus/payments/bridge/role'
import { isInside, readSettings } from '@nexus/runtime/backup/named-files'
import { planIgnoring } from '../../engine/files.ts'
import { listSecretPlaces } from '../../engine/secrets.ts'
import { type Folder, names } from '../folder.ts'
import { isSecret, listNamedFiles } from '../named-files.ts'
import { listLeaves, readPath } from '../overlay.ts'
import { BRIDGE } from '../payments/services.ts'
import { readPresent } from '../service.ts'
import { warning } from '../step.ts'
import type { World } from '../world.ts'

const NO_PUBLIC_URL = /^$/
const KEY_FIELD = /(authorization|api.?key|password|secret|token)$/i

function listSecrets({ file, folder }: Pick<World, 'file' | 'folder'>): string[] {
  const named = listNamedFiles(file, folder.at())
    .filter(one => isSecret(one) || (/\.(connection|gateway)$/.test(one.setting) && hasKeyInText(one.file)))
    .map(one => one.file)
  const keys = globSync('{,*/,*/*/}{keystore.json,passphrase,seat.pem}', { cwd: folder.at() }).sort()
  const outsideNode = [...named, ...keys, ...listVaultFiles(folder)]
    .map(name => folder.at(name))
    .filter(name => name !== folder.at() && isInside(folder.at(), name) && !isInside(folder.at(names.node), name))
    .map(name => path.relative(folder.at(), name))
  return [...(folder.has(names.node) ? [names.node] : []), ...new Set(outsideNode)]
}

const describeTracked = (name: string): string =>
  `Git already tracks the secret ${name}: run \`git rm -r --cached ${name}\`, and replace the secret if others can read the repository`

export async function planSecrets(world: Pick<World, 'file' | 'folder'>) {
  const secrets = listSecrets(world)
  return [
    ...secrets.flatMap(name => planIgnoring(world.folder, name)),
    ...listTracked(world.folder, secrets).map(name => warning(describeTracked(name))),
  ]
}

/** Each apply ends with a commit, which would publish them. @throws NexusError `tracked-secret` */
export function requireSecretsUntracked(world: Pick<World, 'file' | 'folder'>): void {
  const tracked = listTracked(world.folder, listSecrets(world))
  if (tracked.length === 0) return
  const remedy = 'If the repository encrypts these files, add --tracked-secrets'
  throw inputError('tracked-secret', `nothing was changed. ${tracked.map(describeTracked).join('. ')}. ${remedy}`, {
    tracked,
  })
}

/** A connection or a gateway should only name its key: by a file, or by a variable in braces. */
function hasKeyInText(file: string): boolean {
  const settings = readSettings(file)
  const isKey = (keys: readonly string[]) =>
    KEY_FIELD.test(`${keys.at(-1)}`) && !/\{\w+\}/.test(`${readPath(settings, keys)}`)
  return listSecretPlaces(settings, NO_PUBLIC_URL).length > 0 || listLeaves(settings).some(isKey)
}

/** The bridge keeps its journal and its record of texts beside the vault's key. */
function listVaultFiles(folder: Folder): string[] {
  const bridge = readPresent(folder, BRIDGE)
  const [vault, key] = ['folder', 'keyFile'].map(field => readPath(bridge, ['vault', field]))
  if (typeof vault !== 'string' || typeof key !== 'string') return []
  const at = (name: string) => folder.at(names.node, BRIDGE.name, name)
  const book = findBookFile(at(vault))
  return [at(vault), `${at(key)}*`, path.join(path.dirname(at(key)), 'sms.db*'), ...(book ? [path.dirname(book)] : [])]
}

/** A line in `.gitignore` has no effect on a file that was added before. Without Git or a repository, nothing is tracked. */
function listTracked(folder: Folder, secrets: readonly string[]): string[] {
  if (secrets.length === 0) return []
  const { stdout } = spawnSync('git', ['ls-files', '-z', '--', ...secrets], { cwd: folder.at(), encoding: 'utf8' })
  const tracked = (stdout ?? '').split('\0').filter(Boolean)
  return [...new Set(tracked.map(name => secrets.find(secret => isInside(secret, name)) ?? name))]
}
