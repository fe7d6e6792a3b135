/** Changes of the files beside an applied file. */
import { rm } from 'node:fs/promises'
import path from 'node:path'
import { isInside, readSettings } from '@nexus/runtime/backup/named-files'
import { ignoreInGit, isIgnored } from '@nexus/runtime/files/gitignore'
import { applyOverlay, listDifferences, listLeaves, type Settings } from '../apply/overlay.ts'
import { type LockedFolder, toJson } from './folder.ts'
import type { ChangeBy } from './items.ts'

export function planFile(folder: LockedFolder, name: string, text: string, mode?: number): ChangeBy<unknown>[] {
  if (folder.read(name) === text) return []
  return [{ kind: 'change', text: `write ${name}`, run: () => folder.write(name, text, mode) }]
}

export function planRemoval(folder: LockedFolder, name: string): ChangeBy<unknown>[] {
  if (!folder.has(name)) return []
  return [{ kind: 'change', text: `remove ${name}, which is no longer needed`, run: () => rm(folder.at(name)) }]
}

export function planIgnoring(folder: LockedFolder, name: string): ChangeBy<unknown>[] {
  if (!isInside(folder.at(), folder.at(name))) return []
  const relative = path.relative(folder.at(), folder.at(name))
  if (isIgnored(folder.at(), relative)) return []
  const run = async () => ignoreInGit(folder.at(), [relative])
  return [{ kind: 'change', text: `add ${name} to .gitignore`, run }]
}

/** The plan names the settings that change, and never their values. */
export function planSettings(
  folder: LockedFolder,
  name: string,
  overlay: Settings,
  mode?: number,
): ChangeBy<unknown>[] {
  const read = () => (folder.has(name) ? readSettings(folder.at(name)) : {})
  const owned = folder.lock.owned[name] ?? []
  const changed = listDifferences(read(), applyOverlay(read(), owned, overlay))
  if (changed.length === 0) return []
  const shown = new Set(changed.map(path => path.split('.', 2).join('.')))
  async function run() {
    // A kill between the writes must leave no setting without an owner.
    folder.lock.owned[name] = [...owned, ...listLeaves(overlay)]
    await folder.saveLock()
    await folder.write(name, toJson(applyOverlay(read(), owned, overlay)), mode)
    folder.lock.owned[name] = listLeaves(overlay)
    await folder.saveLock()
  }
  return [
    { kind: 'change', text: folder.has(name) ? `update ${name}: ${[...shown].join(', ')}` : `write ${name}`, run },
  ]
}
