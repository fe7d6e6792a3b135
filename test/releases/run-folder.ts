import { createHash } from 'node:crypto'
import { globSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { brotliDecompressSync, constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import type { Manifest } from '@nexus/chain/manifest'
import { unzipPack, zipPack } from '@nexus/evidence/aep/zip'
import { freePorts } from '@nexus/runtime/http/ports'
import type { Release } from './releases.ts'

export const fixture = (file: string) => path.join(import.meta.dirname, 'v1/fixture', file)

export const fixtureFiles = (file: string): Map<string, Uint8Array> =>
  unzipPack(new Uint8Array(brotliDecompressSync(readFileSync(fixture(file)))))

const FILE = 'run-folder.zip.zst'
/** Nothing reads these after a run. */
const LEFT_OUT = [
  'deployment',
  'logs',
  'pages',
  'web',
  'controls',
  'indexer',
  'forging-observatory',
  'late-observatory',
]

/** Lists files that have the bytes of another one, which stands for them: operators hold the same packs. */
const COPIES = 'copies.json'

/** Keeps a run folder of a release. */
export function keepRunFolder({ folder }: Pick<Release, 'folder'>, run: string): void {
  const originals = new Map<string, string>()
  const files = new Map<string, Uint8Array>()
  const copies: Record<string, string> = {}
  for (const name of globSync('**/*', { cwd: run, exclude: LEFT_OUT }).sort()) {
    if (!statSync(path.join(run, name)).isFile()) continue
    const bytes = readFileSync(path.join(run, name))
    const sha256 = createHash('sha256').update(bytes).digest('hex')
    const original = originals.get(sha256)
    if (original !== undefined) copies[name] = original
    else files.set(name, bytes)
    originals.set(sha256, original ?? name)
  }
  files.set(COPIES, new TextEncoder().encode(JSON.stringify(copies)))
  const params = {
    [constants.ZSTD_c_compressionLevel]: 19,
    [constants.ZSTD_c_windowLog]: 27, // similar packs are far apart
    [constants.ZSTD_c_enableLongDistanceMatching]: 1,
  }
  writeFileSync(path.join(folder, FILE), zstdCompressSync(zipPack(files), { params }))
}

const read = new Map<string, ReadonlyMap<string, Uint8Array>>()

/** Every file of the run folder that a release left, by its path there. */
export function runFolderFiles({ folder }: Release): ReadonlyMap<string, Uint8Array> {
  const known = read.get(folder)
  if (known) return known
  const files = unzipPack(new Uint8Array(zstdDecompressSync(readFileSync(path.join(folder, FILE)))))
  const copies: Record<string, string> = JSON.parse(text(files.get(COPIES)))
  files.delete(COPIES)
  for (const [name, original] of Object.entries(copies)) files.set(name, files.get(original) ?? new Uint8Array())
  read.set(folder, files)
  return files
}

/** The manifest of that run folder, as it was written. */
export const storedManifest = (release: Release): Manifest =>
  JSON.parse(text(runFolderFiles(release).get('manifest.json')))

/** Lays that run folder down as it was; only its services listen on ports that are free now. */
export async function layRunFolder(release: Release, folder: string): Promise<void> {
  const files = runFolderFiles(release)
  const before: string[] = text(files.get('ports.json')).match(/\d+/g) ?? []
  const after = await freePorts(before.length)
  const ports = new RegExp(`\\b(${before.join('|')})\\b`, 'g')
  const moved = (config: string) => config.replace(ports, port => `${after[before.indexOf(port)]}`)
  for (const [name, bytes] of files) {
    const file = path.join(folder, name)
    mkdirSync(path.dirname(file), { recursive: true })
    const isConfig = name.endsWith('.json') && !/\/(packs|sources)\//.test(name)
    writeFileSync(file, isConfig ? moved(text(bytes)) : bytes, { mode: 0o600 })
  }
}

const text = (bytes: Uint8Array | undefined) => new TextDecoder().decode(bytes)
