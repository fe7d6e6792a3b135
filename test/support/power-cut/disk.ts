import { spawnSync } from 'node:child_process'
import {
  chmodSync,
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Random } from '@nexus/runtime/service/clock'

/** A folder that loses what was not synced, as after a power cut. */
export interface Disk {
  folder: string
  /** Environment of a program that uses this folder. @param killAt its moment, as in power-cut.c; 0 is never */
  env(killAt?: number): NodeJS.ProcessEnv
  /** Files that are in the folder now outlive power cuts: for files that a test has prepared. */
  syncAll(): void
  /**
   * Puts back what was not synced, when all programs that use the folder have ended. Disks write in any order, so a random part of it
   * is kept: sectors of files, and the names in a folder all or none.
   * @param random left out, everything that was not synced is lost
   */
  cut(random?: Random): void
}

const SECTOR = 512
const KINDS = ['files', 'names', 'links']
const source = fileURLToPath(new URL('power-cut.c', import.meta.url))

/** @returns why this machine cannot simulate power cuts, if so */
export const whyNoPowerCuts = (): string | undefined => {
  if (process.platform !== 'linux') return 'power cuts are simulated on Linux only'
  const hasCompiler = spawnSync('cc', ['--version']).status === 0
  return hasCompiler ? undefined : 'no C compiler; install the Debian packages gcc and libc6-dev'
}

/** Makes folders that lose what was not synced. `remove` deletes them. */
export function createDisks(): { create: (name: string) => Disk; remove: () => void } {
  const root = realpathSync(mkdtempSync(path.join(tmpdir(), 'nexus-power-cut-')))
  const library = path.join(root, 'power-cut.so')
  const flags = ['-std=c11', '-Wall', '-Wextra', '-Werror', '-O2', '-shared', '-fPIC']
  const { status, stderr } = spawnSync('cc', [...flags, source, '-o', library, '-ldl'], { encoding: 'utf8' })
  if (status !== 0) throw new Error(`cannot compile ${source}: ${stderr}`)
  return {
    create: name => createDisk(path.join(root, name), library),
    remove: () => rmSync(root, { recursive: true, force: true }),
  }
}

function createDisk(folder: string, library: string): Disk {
  const copies = `${folder}.synced`
  const copyOf = (kind: string, inode: number | bigint) => path.join(copies, kind, `${inode}`)
  mkdirSync(folder)
  syncAll()

  function syncAll() {
    rmSync(copies, { recursive: true, force: true })
    for (const kind of KINDS) mkdirSync(path.join(copies, kind), { recursive: true })
    noteSynced(folder)
  }

  function noteSynced(at: string) {
    const names = namesIn(at)
    writeFileSync(copyOf('names', statSync(at).ino), [...names].map(([name, inode]) => `${inode} ${name}\n`).join(''))
    for (const [name, inode] of names) {
      const file = path.join(at, name)
      if (statSync(file).isDirectory()) noteSynced(file)
      else {
        copyFileSync(file, copyOf('files', inode))
        linkSync(file, copyOf('links', inode))
      }
    }
  }

  /** Builds in `to` what is left of the folder that is now at `from`. */
  function restore(from: string | undefined, inode: number, to: string, random?: Random) {
    mkdirSync(to)
    const now = from && existsSync(from) ? namesIn(from) : new Map<string, number>()
    const known = copyOf('names', inode)
    const synced = existsSync(known) ? parseNames(readFileSync(known, 'utf8')) : new Map<string, number>()
    for (const [name, entry] of random && random() < 0.5 ? now : synced) {
      const isSame = now.get(name) === entry
      const current = isSame && from ? path.join(from, name) : copyOf('links', entry)
      const target = path.join(to, name)
      if (!existsSync(current) || statSync(current).isDirectory())
        restore(isSame ? current : undefined, entry, target, random)
      else {
        writeFileSync(target, contentLeft(readFileSync(current), copyOf('files', entry), random))
        chmodSync(target, statSync(current).mode)
      }
    }
  }

  return {
    folder,
    syncAll,
    env: (killAt = 0) => ({
      ...process.env,
      LD_PRELOAD: library,
      UV_USE_IO_URING: '0', // it would write past the library
      POWER_CUT_FOLDER: folder,
      POWER_CUT_COPY: copies,
      POWER_CUT_AT: `${killAt}`,
    }),
    cut(random) {
      const left = `${folder}.left`
      restore(folder, statSync(folder).ino, left, random)
      rmSync(folder, { recursive: true })
      renameSync(left, folder)
      syncAll()
    },
  }
}

const namesIn = (folder: string) =>
  new Map(readdirSync(folder).map(name => [name, statSync(path.join(folder, name)).ino]))

const parseNames = (text: string) =>
  new Map(
    text
      .split('\n')
      .filter(Boolean)
      .map(line => [line.slice(line.indexOf(' ') + 1), Number(line.slice(0, line.indexOf(' ')))]),
  )

/** The synced content, with a random part of what was written since. */
function contentLeft(written: Buffer, syncedFile: string, random: Random | undefined): Buffer {
  const synced = existsSync(syncedFile) ? readFileSync(syncedFile) : Buffer.alloc(0)
  if (!random) return synced
  const share = [0, random(), 1][Math.floor(random() * 3)] ?? 0
  const left = Buffer.alloc((random() < share ? written : synced).length)
  for (let at = 0; at < left.length; at += SECTOR) {
    const isWritten = random() < share
    const source = isWritten ? written : synced
    source.subarray(at, at + SECTOR).copy(left, at)
  }
  return left
}
