/** A user's folder as one file: the zip form of packs, compressed with Zstandard. */
import { chmodSync, existsSync, globSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import { unzipPack, zipPack } from '@nexus/evidence/aep/zip'

/** What a zip of a pack cannot hold. */
interface Index {
  /** Where it was recorded. */
  folder: string
  /** The permissions of each file and folder. */
  modes: Record<string, number>
}

const INDEX = 'index.json'
const LEFT_OUT = [
  /^(\.(?!gitignore)|transcript\.txt$)/, // the recorder's files, and caches
  /\.(log|lock)$/,
  /^world\/env\.sh$/, // the world writes it at each start
  /^backup-2027\b/,
]

/** No part of a name in a pack can begin with a dot. */
const entryOf = (name: string) => `files/${name.replace(/(^|\/)\./g, '$1_.')}`

export function packFolder(folder: string, archive: string): void {
  const files = new Map<string, Uint8Array>()
  const index: Index = { folder, modes: {} }
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
    if (LEFT_OUT.some(pattern => pattern.test(name))) continue
    const stat = statSync(path.join(folder, name))
    index.modes[name] = stat.mode & 0o777
    if (stat.isFile()) files.set(entryOf(name), readFileSync(path.join(folder, name)))
  }
  files.set(INDEX, Buffer.from(JSON.stringify(index)))
  const params = {
    [constants.ZSTD_c_compressionLevel]: 19,
    [constants.ZSTD_c_windowLog]: 27, // operators hold the same packs, far apart
    [constants.ZSTD_c_enableLongDistanceMatching]: 1,
  }
  writeFileSync(archive, zstdCompressSync(zipPack(files), { params }))
}

/**
 * Every file keeps its bytes, except those that name the bridge's vault or a source's file by an absolute path. The paths in databases
 * stay, since the services follow a moved journal or store by themselves.
 */
export function unpackFolder(archive: string, folder: string): void {
  const files = unzipPack(new Uint8Array(zstdDecompressSync(readFileSync(archive))))
  const index: Index = JSON.parse(new TextDecoder().decode(files.get(INDEX)))
  for (const [name, mode] of Object.entries(index.modes)) {
    const [file, bytes] = [path.join(folder, name), files.get(entryOf(name))]
    if (bytes) writeFileSync(file, bytes)
    else mkdirSync(file)
    chmodSync(file, mode)
  }
  const bridge = path.join(folder, 'node/payments/bridge.json')
  if (existsSync(bridge)) writeFileSync(bridge, readFileSync(bridge, 'utf8').replaceAll(index.folder, folder))
  for (const name of globSync(['network.json', 'node/*/{relayer,observatory}.json'], { cwd: folder })) {
    const file = path.join(folder, name)
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(`"path": "${index.folder}`, `"path": "${folder}`))
  }
}
