import { mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs'
import path from 'node:path'

const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => !entry.isDirectory())
    .map(({ parentPath, name }) => path.relative(folder, path.join(parentPath, name)))

/**
 * Moves the files of `next` into `folder`, and removes all others there. Running services import packages from `dist/`, see
 * built-packages.ts: so each file is replaced in one step, and is never missing.
 */
export function replaceFiles(folder: string, next: string): void {
  const built = new Set(filesIn(next))
  for (const file of built) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
    renameSync(path.join(next, file), path.join(folder, file))
  }
  for (const file of filesIn(folder)) if (!built.has(file)) rmSync(path.join(folder, file))
  rmSync(next, { recursive: true })
}
