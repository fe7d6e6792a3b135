import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { tryAgainError } from '@nexus/kit/errors'

/** The checkout, or `dist` of the npm package. */
const ROOT = path.join(import.meta.dirname, '../../../../..')

async function readFolder(folder: string): Promise<Map<string, Buffer>> {
  const files = new Map<string, Buffer>()
  for (const name of await readdir(folder)) files.set(name, await readFile(path.join(folder, name)))
  return files
}

/** The files of the cell's app. The npm package has them, and a checkout builds them. @throws NexusError `not-built` */
export async function loadApp(): Promise<Map<string, Buffer>> {
  const sources = path.join(ROOT, 'dapp/cell')
  if (!existsSync(sources)) return readFolder(path.join(ROOT, 'cell'))
  const folder = await mkdtemp(path.join(tmpdir(), 'nexus-cell-'))
  const vite = path.join(ROOT, 'node_modules/vite/bin/vite.js')
  const options = ['--configLoader', 'native', '--bypass-lock', '--emptyOutDir', '--logLevel', 'warn']
  try {
    await promisify(execFile)(process.execPath, [vite, 'build', sources, '--outDir', folder, ...options])
    return await readFolder(folder)
  } catch (cause) {
    throw tryAgainError('not-built', `the app could not be built: run \`npm ci\`. ${cause}`, {}, cause)
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}
