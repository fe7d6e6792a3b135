/** Remembers the steps that passed, for `--resume`. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Step } from './steps.ts'

export interface Result {
  passed: number
  failed: number
  skipped: number
  seconds: number
  processorSeconds: number
}

/** Covers every file that git does not ignore, committed or not. Null outside a git checkout. */
function hashTree(root: string): string | null {
  if (!existsSync(path.join(root, '.git'))) return null
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard']
  let names: string[]
  try {
    names = execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 26 }).split('\0')
  } catch {
    return null // git is missing, or has printed why it refuses
  }
  const hash = createHash('sha256')
  for (const name of names.sort()) {
    const stats = statSync(path.join(root, name), { throwIfNoEntry: false })
    if (stats?.isFile()) hash.update(`${name}\0${stats.size}\0`).update(readFileSync(path.join(root, name)))
  }
  return hash.digest('hex')
}

/** A pass counts for the same files, command, Node and NEXUS_ variables. The files are those at the time of this call. */
export function openPassed(root: string, folder: string, env: NodeJS.ProcessEnv) {
  const tree = hashTree(root)
  const variables = Object.entries(env).filter(([name]) => name.startsWith('NEXUS_'))
  const fileOf = (step: Step) => {
    const key = JSON.stringify([tree, process.version, variables.sort(), step.run, step.tests, step.env])
    return path.join(folder, `${createHash('sha256').update(key).digest('hex')}.json`)
  }
  return {
    /** A step that skipped tests runs again: what they lacked may be there now. */
    find(step: Step): Result | undefined {
      if (tree === null || !existsSync(fileOf(step))) return undefined
      const result: Result = JSON.parse(readFileSync(fileOf(step), 'utf8'))
      return result.failed + result.skipped === 0 ? result : undefined
    },
    record(step: Step, result: Result): void {
      mkdirSync(folder, { recursive: true })
      writeFileSync(`${fileOf(step)}.tmp`, JSON.stringify(result))
      renameSync(`${fileOf(step)}.tmp`, fileOf(step))
    },
  }
}
