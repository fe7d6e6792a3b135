/** Remembers the steps that passed, for `--resume`. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { openReferences } from './references.ts'
import type { CheckStep } from './steps.ts'

export interface Result {
  passed: number
  failed: number
  skipped: number
  seconds: number
  processorSeconds: number
}

const hash = (content: string | Buffer) => createHash('sha256').update(content).digest('hex')

/** The hash of every file that git does not ignore, committed or not. Null outside a git checkout. */
function hashFiles(root: string): [name: string, hash: string][] | null {
  if (!existsSync(path.join(root, '.git'))) return null
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard']
  let names: string[]
  try {
    names = execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 26 }).split('\0')
  } catch {
    return null // git is missing, or has printed why it refuses
  }
  return names
    .filter(name => statSync(path.join(root, name), { throwIfNoEntry: false })?.isFile())
    .sort()
    .map(name => [name, hash(readFileSync(path.join(root, name)))])
}

/** A pass counts for the same inputs, command, Node and NEXUS_ variables. The files are those at the time of this call. */
export function openPassed(root: string, folder: string, env: NodeJS.ProcessEnv) {
  const tree = hashFiles(root)
  const variables = Object.entries(env).filter(([name]) => name.startsWith('NEXUS_'))
  const findNeeds = openReferences(root)
  const fileOf = ({ inputs, tests = [], run, lints, env }: CheckStep) => {
    const needs = inputs && findNeeds([...inputs, ...tests, 'package.json', 'package-lock.json'])
    const files = tree?.filter(([name]) => !needs || name.endsWith('.sol') || needs.has(name))
    const key = JSON.stringify([files, process.version, variables.sort(), run, lints?.all, tests, env])
    return path.join(folder, `${hash(key)}.json`)
  }
  return {
    /** A step that skipped tests runs again: what they lacked may be there now. */
    find(step: CheckStep): Result | undefined {
      const file = fileOf(step)
      if (tree === null || !existsSync(file)) return undefined
      const result: Result = JSON.parse(readFileSync(file, 'utf8'))
      return result.failed + result.skipped === 0 ? result : undefined
    },
    record(step: CheckStep, result: Result): void {
      mkdirSync(folder, { recursive: true })
      const file = fileOf(step)
      writeFileSync(`${file}.tmp`, JSON.stringify(result))
      renameSync(`${file}.tmp`, file)
    },
  }
}
