import { mkdir, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { ignoreInGit } from '@nexus/runtime/files/gitignore'
import { requireAbsent } from './files.ts'

/**
 * Writes new files that only their owner can read, and that Git ignores.
 * @param texts by file name
 * @throws NexusError `file-exists`: no key is ever overwritten
 */
export async function writeSecrets(folder: string, texts: Readonly<Record<string, string>>): Promise<void> {
  const files = Object.entries(texts).map(([name, text]) => ({ file: path.join(folder, name), text }))
  for (const { file } of files) await requireAbsent(file)
  await mkdir(folder, { recursive: true, mode: 0o700 })
  ignoreInGit(folder, Object.keys(texts))
  for (const { file, text } of files) await writeFile(file, text, { mode: 0o600, flag: 'wx' })
}
