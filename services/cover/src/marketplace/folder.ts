/** An author's folder. Node only. */
import { lstat, opendir, readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import { clashOf, isName } from '@nexus/evidence/aep/names'
import { unzipPack, zipPack } from '@nexus/evidence/aep/zip'
import { canonicalBytes, type Hex, sha256Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { badPack, MAX_PACK_BYTES, MAX_PACK_FILES, tooLarge } from './archive.ts'

/** Files of Git, of editors and of file managers, and earlier zips of the pack. */
const IGNORED = /^\.|~$|\.zip$|^(thumbs\.db|desktop\.ini)$/i

/** The zip of a folder, or the bytes of a zip. The same files give the same bytes. @throws NexusError `cannot-read`, `bad-pack` */
export async function readLocalZip(place: string): Promise<Uint8Array> {
  try {
    const stats = await stat(place)
    if (stats.isDirectory()) return zipPack(await readFolder(place))
    if (!stats.isFile()) throw badPack(`${place} is neither a folder nor a file`)
    if (stats.size > MAX_PACK_BYTES) throw tooLarge()
    return await readFile(place)
  } catch (cause) {
    if (!(cause instanceof Error && 'syscall' in cause)) throw cause
    throw inputError('cannot-read', `cannot read ${place}: ${cause.message}`, { path: place }, cause)
  }
}

async function readFolder(root: string): Promise<Map<string, Uint8Array>> {
  const files = new Map<string, Uint8Array>()
  const folders = ['']
  let bytes = 0
  for (const folder of folders)
    for await (const entry of await opendir(path.join(root, folder))) {
      if (IGNORED.test(entry.name)) continue
      const name = `${folder}${entry.name}`
      if (!isName(name))
        throw badPack(`rename "${name}": begin with a letter, and use only A-Z, a-z, 0-9, ".", "_" and "-"`)
      const stats = await lstat(path.join(root, name))
      if (stats.isFile()) bytes += stats.size
      if (bytes > MAX_PACK_BYTES || Math.max(files.size, folders.length) > MAX_PACK_FILES) throw tooLarge()
      if (stats.isDirectory()) folders.push(`${name}/`)
      else if (stats.isFile()) files.set(name, await readFile(path.join(root, name)))
      else throw badPack(`${name} is a link or a device: replace it with a file`)
    }
  const clash = clashOf(files.keys())
  if (clash !== null) throw badPack(`rename "${clash}": another name differs from it only in case`)
  return files
}

/** A pack has no dependencies, so its bill of materials is the list of its files and their hashes. */
export const hashFileList = (zip: Uint8Array): Hex =>
  sha256Hex(canonicalBytes([...unzipPack(zip)].map(([name, bytes]) => [name, sha256Hex(bytes)])))
