/** The network's folder as a later generation sees it. Steps use the names of the first. */

import path from 'node:path'
import { generationFolder } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { type Folder, names, openFolder } from '../folder.ts'

/** Moves the paths in a file's name or a message. Services stay below node/, which is backed up and kept out of version control. */
export function placeIn(generation: number, text: string): string {
  if (generation === 1) return text
  const own = generationFolder(generation)
  return text
    .replace(/^node$|(?<=^| )node(?=\/)/g, `${names.node}/${own}`)
    .replace(/(?<=^| )(decisions\/|committee\.json|network\.lock\.json)/g, `${own}/$1`)
}

/** The way from a service's folder to the network's. */
export const rootFrom = ({ earlier }: Manifest): string => (earlier ? '../../..' : '../..')

export const manifestNameOf = (generation: number): string => `${generationFolder(generation)}/${names.manifest}`

export function openGenerationFolder(root: Folder, generation: number): Folder {
  if (generation === 1) return root
  const { lock, saveLock } = openFolder(root.at(generationFolder(generation)))
  const at = (first = '', ...rest: string[]) =>
    root.at(path.isAbsolute(first) ? first : placeIn(generation, first), ...rest)
  return {
    at,
    has: (...parts) => root.has(at(...parts)),
    read: name => root.read(at(name)),
    write: (name, text, mode) => root.write(at(name), text, mode),
    lock,
    saveLock,
  }
}
