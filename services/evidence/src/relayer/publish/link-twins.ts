/** The operators of one node publish the same packs side by side, in `stores/NAME/`. Hard links keep those bytes on the disk once. */
import { linkSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import { temporaryName } from '@nexus/kit/durable'

const STORES = 'stores'

/**
 * Replaces a file that was just published with a link to an equal one in a neighbouring store, in one step of the file system. Only a
 * file of the same user counts, since its owner can change it. Published files are replaced and never edited, so no store changes another.
 */
export function linkToTwin(folder: string, name: string, bytes: Uint8Array): void {
  const stores = path.dirname(path.resolve(folder))
  if (path.basename(stores) !== STORES) return
  const file = path.resolve(folder, name)
  const temporary = temporaryName(file)
  try {
    const own = statSync(file)
    const twin = readdirSync(stores, { withFileTypes: true })
      .filter(entry => entry.isDirectory())
      .flatMap(entry => {
        const other = path.join(stores, entry.name, name)
        const found = statSync(other, { throwIfNoEntry: false })
        const isAlike = found?.uid === own.uid && found.mode === own.mode && found.size === own.size
        // Stores that publish at the same moment all choose the file with the most links.
        return isAlike && found.ino !== own.ino && found.nlink >= own.nlink ? { other, links: found.nlink } : []
      })
      .sort((a, b) => b.links - a.links)
      .find(({ other }) => readFileSync(other).equals(bytes))
    if (!twin) return
    linkSync(twin.other, temporary)
    if (readFileSync(temporary).equals(bytes)) renameSync(temporary, file) // its store may have replaced it meanwhile
  } catch {
    // Some file systems have no hard links. The copy then stays.
  } finally {
    rmSync(temporary, { force: true })
  }
}
