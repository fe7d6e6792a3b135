/** Writes the files of a folder as an npm package: a gzipped tar archive, in which each path begins with `package/`. */
import { readFileSync, statSync } from 'node:fs'
import path from 'node:path'

/** npm gives this time to every file, so that the same files make the same archive. */
const MODIFIED_AT = new Date('1985-10-26T08:15:00Z')

/** @param files paths from `folder` */
export async function writePackage(
  target: string,
  folder: string,
  files: readonly string[],
  signal?: AbortSignal,
): Promise<void> {
  const { create, WriteEntry } = await import('tar')
  // Given paths, tar would write equal files of a pnpm store as hard links, which npm drops, and read `@scope` as an archive.
  function* entries() {
    for (const file of files) {
      signal?.throwIfAborted()
      const source = path.join(folder, file)
      const mode = statSync(source).mode & 0o100 ? 0o755 : 0o644
      const name = `package/${file.replaceAll(path.sep, '/')}`
      yield new WriteEntry({ path: name, mode, mtime: MODIFIED_AT }, readFileSync(source))
    }
  }
  await create({ file: target, gzip: true, portable: true, strict: true }, [entries()])
}
