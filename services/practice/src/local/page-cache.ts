/**
 * Keeps built pages in the user's cache folder. Each build is one file, named by the hash of all that it was built from, and written whole
 * or not at all. So processes need no lock, and one that is killed leaves nothing that another would serve.
 */
import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { writeFileDurably } from '@nexus/kit/durable'
import { cacheFolder } from '@nexus/runtime/install'

/** The parts of a checkout that a build can read. npm's two lock files stand for the packages that are wanted and installed. */
const SOURCES = [
  ...'contracts dapp deploy docs examples oracles packs scripts services standards subgraph'.split(' '),
  ...'package.json package-lock.json node_modules/.package-lock.json tsconfig.json'.split(' '),
]
/** What tools write among the sources. */
const IGNORED = /\/node_modules$|^(dapp\/dist|deploy\/deployments|subgraph\/build)$/
const MAX_BUILDS = 20

export interface PageBuild {
  /** The checkout. */
  root: string
  /** Tells apart the applications of one checkout. */
  name: string
  /** Gets the pages in place of what it had. */
  folder: string
  /** Writes the pages into `folder`. */
  build(): Promise<void>
}

/** Fills a folder with the pages of today's sources, and builds them only if no earlier build had the same sources. */
export async function restoreOrBuild({ root, name, folder, build }: PageBuild): Promise<void> {
  const sources = listSources(root)
  const entry = path.join(cacheFolder(), 'pages', `${name}-${hashSources(root, sources)}`)
  if (restore(entry, folder)) return
  await build()
  // If a file changed meanwhile, even back again, nobody knows which of its texts the build has read.
  if (JSON.stringify(listSources(root)) !== JSON.stringify(sources)) return
  await keep(entry, folder).catch(() => {}) // a full or read-only cache only costs the next run a build
}

interface Source {
  name: string
  isFile: boolean
  changedAtMs: number
}

function listSources(root: string): Source[] {
  const sources: Source[] = []
  function visit(name: string): void {
    const stats = IGNORED.test(name) ? undefined : statSync(`${root}/${name}`, { throwIfNoEntry: false })
    if (!stats) return
    sources.push({ name, isFile: stats.isFile(), changedAtMs: stats.ctimeMs })
    if (stats.isDirectory()) for (const child of readdirSync(`${root}/${name}`).sort()) visit(`${name}/${child}`)
  }
  for (const name of SOURCES) visit(name)
  return sources
}

/** Hashes the contents, since a copy or an archive can give a changed file its former size and date. Vite reads `NODE_ENV`. */
function hashSources(root: string, sources: readonly Source[]): string {
  const hash = createHash('sha256').update(`${process.version} ${process.env['NODE_ENV']}\0`)
  for (const { name } of sources.filter(({ isFile }) => isFile)) {
    const bytes = readFileSync(`${root}/${name}`)
    hash.update(`${name}\0${bytes.length}\0`).update(bytes)
  }
  return hash.digest('hex')
}

/** @returns false if the entry is missing or damaged, or the folder cannot be written: the build then says why */
function restore(entry: string, folder: string): boolean {
  try {
    const files: Map<string, Buffer> = deserialize(readFileSync(entry))
    rmSync(folder, { recursive: true, force: true })
    for (const [name, bytes] of files) {
      mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
      writeFileSync(path.join(folder, name), bytes)
    }
    return true
  } catch {
    return false
  }
}

async function keep(entry: string, folder: string): Promise<void> {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(file => file.isFile())
    .map(({ parentPath, name }) => path.join(parentPath, name))
  await writeFileDurably(
    entry,
    serialize(new Map(files.map(file => [path.relative(folder, file), readFileSync(file)]))),
  )
  removeOldest(path.dirname(entry))
}

/** The temporary files of killed processes count as builds, so they go too. */
function removeOldest(cache: string): void {
  const newestFirst = readdirSync(cache)
    .map(name => path.join(cache, name))
    .map(file => ({ file, writtenAtMs: statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.writtenAtMs - a.writtenAtMs)
  for (const { file } of newestFirst.slice(MAX_BUILDS)) rmSync(file, { force: true })
}
