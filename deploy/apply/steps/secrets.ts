/** The network's folder belongs in version control, and the secrets that its file names do not. */
import path from 'node:path'
import { namedFiles } from '@nexus/runtime/backup/named-files'
import { planIgnoring } from '../../engine/files.ts'
import type { World } from '../world.ts'

const NAMES_SECRET = /\.(credentials|key|passphrase|password|secret|token|url)File$/

export async function planSecrets({ file, folder }: Pick<World, 'file' | 'folder'>) {
  // Paths in `settings` start in a service's folder.
  const secrets = namedFiles({ ...file, settings: undefined }, {}, folder.at())
    .filter(({ setting }) => NAMES_SECRET.test(setting))
    .map(named => path.relative(folder.at(), named.file))
  return [...new Set(secrets)].filter(name => folder.has(name)).flatMap(name => planIgnoring(folder, name))
}
