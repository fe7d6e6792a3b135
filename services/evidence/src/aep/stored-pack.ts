/**
 * A pack in a service's folder, in one of two forms. `AEP_ID.zip` is the whole pack. `AEP_ID.pack` is the compact form: a SHA-256 hash,
 * and then the Brotli-compressed zip of all files outside `code/`. The code is the zip `shared/HASH`, which all packs with that code use.
 * A pack has only one zip form, so the two parts give its bytes again.
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress, brotliDecompressSync, constants } from 'node:zlib'
import { syncNames, writeFileDurably } from '@nexus/kit/durable'
import { LIMITS, unzipPack, zipPack } from './zip.ts'

export type PackForm = 'whole' | 'compact'

export const COMPACT_EXTENSION = '.pack'
const HASH_BYTES = 32
/** Higher levels take many times as long, and save little: most of what is left are signatures. */
const BROTLI_QUALITY = 4

export const sharedFolder = (folder: string): string => path.join(folder, 'shared')
const wholeFile = (folder: string, aepId: string) => path.join(folder, `${aepId}.zip`)
const compactFile = (folder: string, aepId: string) => path.join(folder, `${aepId}${COMPACT_EXTENSION}`)

export interface StoredPack {
  zip: Uint8Array
  /** The files on the disk that it was read from. */
  paths: readonly string[]
}

function readIfThere(file: string): Buffer | undefined {
  try {
    return readFileSync(file)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}

/** Undefined if the file or its code is missing, or cannot be unpacked. */
export function readCompactPack(file: string): StoredPack | undefined {
  const bytes = readIfThere(file)
  if (!bytes || bytes.length < HASH_BYTES) return undefined
  const codeFile = path.join(sharedFolder(path.dirname(file)), bytes.toString('hex', 0, HASH_BYTES))
  const code = readIfThere(codeFile)
  if (!code) return undefined
  try {
    const own = brotliDecompressSync(bytes.subarray(HASH_BYTES), { maxOutputLength: 2 * LIMITS.totalBytes })
    return { zip: zipPack(new Map([...unzipPack(code), ...unzipPack(own)])), paths: [file, codeFile] }
  } catch {
    return undefined
  }
}

/** The forms that the folder has of a pack, the whole one first. Their roots are not checked. */
export function* listStoredCopies(folder: string, aepId: string): Generator<StoredPack, undefined> {
  const file = wholeFile(folder, aepId)
  const zip = readIfThere(file)
  if (zip) yield { zip: new Uint8Array(zip), paths: [file] }
  const compact = readCompactPack(compactFile(folder, aepId))
  if (compact) yield compact
}

/** The zip of a pack, in whichever form the folder has it. Its root is not checked. */
export const readStoredPack = (folder: string, aepId: string): Uint8Array | undefined =>
  listStoredCopies(folder, aepId).next().value?.zip

/**
 * Stores a pack so that it outlives a power cut. A kill leaves what was there before. A pack that is there as a whole file stays one,
 * so that no file vanishes under a backup that is being made.
 * @returns the files on the disk that hold it
 */
export async function storePack(
  folder: string,
  aepId: string,
  files: ReadonlyMap<string, Uint8Array>,
  form: PackForm,
): Promise<readonly string[]> {
  const [whole, compact] = [wholeFile(folder, aepId), compactFile(folder, aepId)]
  if (form === 'whole' || existsSync(whole)) {
    await writeFileDurably(whole, zipPack(files))
    rmSync(compact, { force: true })
    return [whole]
  }
  const zipOf = (isCode: boolean) =>
    zipPack(new Map([...files].filter(([name]) => name.startsWith('code/') === isCode)))
  const code = zipOf(true)
  const hash = createHash('sha256').update(code).digest()
  const codeFile = path.join(sharedFolder(folder), hash.toString('hex'))
  // The code is on the disk before a pack names it. Writing a damaged copy again mends all packs that use it.
  if (readIfThere(codeFile)?.equals(code)) syncNames(sharedFolder(folder))
  else await writeFileDurably(codeFile, code)
  const own = await promisify(brotliCompress)(zipOf(false), {
    params: { [constants.BROTLI_PARAM_QUALITY]: BROTLI_QUALITY },
  })
  await writeFileDurably(compact, Buffer.concat([hash, own]))
  return [compact, codeFile]
}

/** Its code stays, since other packs may use it. */
export function removeStoredPack(folder: string, aepId: string): void {
  for (const file of [wholeFile(folder, aepId), compactFile(folder, aepId)]) rmSync(file, { force: true })
}
