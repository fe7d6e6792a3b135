import { mkdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import { storeProblem } from '../database/sqlite-errors.ts'

/** The locks of this process, by their file. Without a reference, the garbage collector would end them. */
const held = new Map<string, () => void>()

/**
 * One process at a time in a folder. The kernel holds the lock, so it works between containers, whose process IDs may be equal, and
 * it ends with its process. Node has no `flock`; an open transaction on an empty database does the same.
 * @returns what gives it free again @throws NexusError `run-in-progress` (75)
 */
export function lockFolder(folder: string): () => void {
  mkdirSync(path.dirname(folder), { recursive: true })
  const file = path.resolve(`${folder}.lock`)
  held.get(file)?.() // a process does not keep itself out
  const look = () => statSync(file, { throwIfNoEntry: false })
  for (;;) {
    const before = look()
    if (before?.size) {
      removePidFile(file, folder)
      continue
    }
    const db = lockFile(file, folder)
    // Its last owner may have removed the file meanwhile: a lock on that one keeps nobody out.
    if (before && look()?.ino === before.ino) {
      const release = () => {
        if (!db.isOpen) return
        held.delete(file)
        if (process.platform !== 'win32') rmSync(file, { force: true }) // Windows cannot remove an open file
        db.close()
      }
      held.set(file, release)
      return release
    }
    db.close()
  }
}

function lockFile(file: string, folder: string): DatabaseSync {
  let db: DatabaseSync | undefined
  try {
    db = new DatabaseSync(file)
    db.exec('PRAGMA journal_mode=MEMORY; BEGIN EXCLUSIVE')
    return db
  } catch (cause) {
    db?.close()
    const problem = storeProblem(file, cause)
    throw problem instanceof NexusError && problem.code === 'store-in-use' ? inUse(folder) : problem
  }
}

/** Earlier releases lock with a file that holds their process ID. */
function removePidFile(file: string, folder: string): void {
  const pid = Number(readFileSync(file, 'utf8'))
  if (pid > 0 && pid !== process.pid && isAlive(pid)) throw inUse(folder, pid)
  rmSync(file, { force: true })
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

function inUse(folder: string, pid?: number): NexusError {
  const who = pid === undefined ? 'another process' : `process ${pid}`
  return tryAgainError('run-in-progress', `${who} is using ${folder}: stop it, or name another folder`, { pid, folder })
}
