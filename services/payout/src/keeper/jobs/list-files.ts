import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { type ListView, readList } from '@nexus/cover/terms/distribution/list'
import { MAX_LIST_BYTES, readListFile } from '@nexus/cover/terms/distribution/list-file'
import { inputError } from '@nexus/kit/errors'
import type { Alarm } from '@nexus/runtime/alarms/alarms'
import { acceptedFile, acceptedFolder, copyDurably, readStamp, syncFile } from './accepted-lists.ts'

export interface ListFile {
  file: string
  list: ListView
}

export interface ListFiles {
  /** Reads the files that are new or have changed. @returns whether any list came or went */
  refresh(): boolean
  all(): ListFile[]
  /** For files that are no lists, or cannot be copied. */
  alarms(): Alarm[]
}

const MAX_ALARMS = 8

interface Loaded {
  stamp: string
  list?: ListView
  problem?: string
  isCopied?: boolean
  copyProblem?: string | undefined
}

/**
 * The lists in a folder: files named *.json, as `nexus distribution create` writes them, and those accepted earlier. The folder need not exist.
 * @param accepts whether to keep a durable copy of each valid list
 */
export function openListFiles(folder: string, { accepts = false } = {}): ListFiles {
  let files = new Map<string, Loaded>()

  function load(file: string): Loaded {
    try {
      const stamp = readStamp(file)
      const last = files.get(file)
      return last?.stamp === stamp ? last : { stamp, ...parse(file) }
    } catch (error) {
      return { stamp: '', problem: (error as Error).message }
    }
  }

  function loadFolder(at: string, skipped = new Set<string>()): [string, Loaded][] {
    try {
      return readdirSync(at)
        .filter(name => /^[^.].*\.json$/i.test(name))
        .map(name => path.join(at, name))
        .filter(file => !skipped.has(file))
        .map(file => [file, load(file)])
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      return code === 'ENOENT' ? [] : [[at, { stamp: '', problem: message }]]
    }
  }

  function accept(file: string, loaded: Loaded): void {
    if (!loaded.list || loaded.isCopied) return
    try {
      copyDurably(file, loaded.stamp, acceptedFile(folder, loaded.list))
      syncFile(file)
      loaded.isCopied = true
      loaded.copyProblem = undefined
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      loaded.copyProblem = code === 'EROFS' ? undefined : message // whoever mounts a folder read-only keeps it
    }
  }

  return {
    refresh() {
      const before = files
      const given = loadFolder(folder)
      if (accepts) for (const [file, loaded] of given) accept(file, loaded)
      const copies = new Set(given.flatMap(([, { list }]) => (list ? acceptedFile(folder, list) : [])))
      files = new Map([...given, ...loadFolder(acceptedFolder(folder), copies)])
      return before.size !== files.size || [...files].some(([file, { list }]) => before.get(file)?.list !== list)
    },
    all: () => [...files].flatMap(([file, { list }]) => (list ? [{ file, list }] : [])),
    alarms: () =>
      [...files]
        .filter(([, { problem, copyProblem }]) => (problem ?? copyProblem) !== undefined)
        .slice(0, MAX_ALARMS)
        .map(([file, { problem, copyProblem }]) => ({
          code: 'list-unreadable',
          subject: file,
          message: copyProblem
            ? `the keeper cannot keep a copy of ${file}: ${copyProblem}. Let the keeper's user write to ${folder}`
            : `the keeper cannot read ${file} as a list: ${problem}. Copy the file that nexus distribution create wrote, and let the keeper's user read it`,
        })),
  }
}

/**
 * Hands a list to the keeper of a folder, whether or not it runs. It is durable when this returns, and safe to repeat.
 * @returns the keeper's copy
 * @throws NexusError `bad-list`
 */
export function addList(folder: string, file: string): ListFile {
  const stamp = readStamp(file)
  const parsed = parse(file)
  if ('problem' in parsed) {
    const message = `${file} is not a list: ${parsed.problem}. Give the file that nexus distribution create wrote`
    throw inputError('bad-list', message, { file })
  }
  const copy = acceptedFile(folder, parsed.list)
  copyDurably(file, stamp, copy)
  return { file: copy, list: parsed.list }
}

/** @throws if the file cannot be read, which may pass */
function parse(file: string): { list: ListView } | { problem: string } {
  try {
    const list = readListFile(file)
    if (list) return { list }
    if (statSync(file).size > MAX_LIST_BYTES)
      return { problem: 'it is larger than 256 MB, and not as the command wrote it' }
    return { list: readList(JSON.parse(readFileSync(file, 'utf8'))) }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall) throw error
    // The parser's message quotes the file, which is private.
    return { problem: error instanceof SyntaxError ? 'it is not JSON, or is cut off' : (error as Error).message }
  }
}
