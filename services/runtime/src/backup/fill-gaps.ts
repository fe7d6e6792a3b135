/** Restores into the node that was backed up, when that has lost only some of its folders or keys. It replaces nothing. */

import { existsSync, readdirSync, renameSync } from 'node:fs'
import path from 'node:path'
import { parseGenerationFolder } from '@nexus/chain/generations'
import { syncNames } from '@nexus/kit/durable'
import { databaseHeader } from './copy-store.ts'
import { allNamedFiles } from './named-files.ts'
import { REVOKED_FOLDER, type Service } from './plan.ts'
import { markerOf } from './restored.ts'

/**
 * A service that has lost its folder comes back whole. One that has its folder gets only single files, such as keys: an old database
 * would not fit the rest, and a file that is missing from a vault may have been erased.
 * @param from a whole restored node
 * @param imported the copies of files from outside the node, which only a restored configuration names
 * @returns what was moved
 */
export function fillGaps(from: string, to: string, imported: ReadonlySet<string>, isService = false): string[] {
  const moved: string[] = []
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const [copy, target] = [path.join(from, entry.name), path.join(to, entry.name)]
    if (entry.isDirectory() ? isService : entry.name.endsWith(markerOf('')) || databaseHeader(copy)) continue
    if (isService && imported.has(target)) continue
    if (!existsSync(target)) {
      renameSync(copy, target)
      moved.push(target)
    } else if (entry.isDirectory())
      moved.push(
        ...fillGaps(copy, target, imported, entry.name !== REVOKED_FOLDER && !parseGenerationFolder(entry.name)),
      )
  }
  syncNames(to)
  return moved
}

/** @param services of the restored node in `from` @returns paths in `to` */
export function listImported(services: readonly Service[], from: string, to: string): Set<string> {
  const place = (file: string) => path.join(to, path.relative(from, file))
  const [restored, needed] = [new Set<string>(), new Set<string>()]
  for (const { role, configFile } of services) {
    const listNamed = (config: string) => allNamedFiles(config, role.files ?? {}).map(({ file }) => file)
    const own = listNamed(configFile).map(place)
    for (const file of own) restored.add(file)
    for (const file of existsSync(place(configFile)) ? listNamed(place(configFile)) : own) needed.add(file)
  }
  return new Set([...restored].filter(file => !needed.has(file)))
}
