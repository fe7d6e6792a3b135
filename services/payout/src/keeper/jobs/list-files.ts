import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { type ListView, readList } from '@nexus/cover/terms/distribution/list'
import { MAX_LIST_BYTES, readListFile } from '@nexus/cover/terms/distribution/list-file'
import type { Alarm } from '@nexus/runtime/alarms'

export interface ListFile {
  file: string
  list: ListView
}

export interface ListFiles {
  /** Reads the files that are new or have changed. @returns whether any list came or went */
  refresh(): boolean
  all(): ListFile[]
  /** For files that are no lists. */
  alarms(): Alarm[]
}

const MAX_ALARMS = 8

/** The lists in a folder: files named *.json, as `nexus distribution list` writes them. The folder need not exist. */
export function openListFiles(folder: string): ListFiles {
  let files = new Map<string, { stamp: string; list?: ListView; problem?: string }>()

  function load(file: string) {
    try {
      const { size, mtimeMs, ctimeMs } = statSync(file)
      const stamp = `${size} ${mtimeMs} ${ctimeMs}`
      const last = files.get(file)
      if (last?.stamp === stamp) return last
      return { stamp, ...parse(file, size) }
    } catch (error) {
      return { stamp: '', problem: (error as Error).message }
    }
  }

  return {
    refresh() {
      const before = files
      try {
        const names = readdirSync(folder).filter(name => /^[^.].*\.json$/i.test(name))
        files = new Map(names.map(name => path.join(folder, name)).map(file => [file, load(file)]))
      } catch (error) {
        const { code, message } = error as NodeJS.ErrnoException
        files = new Map(code === 'ENOENT' ? [] : [[folder, { stamp: '', problem: message }]])
      }
      return before.size !== files.size || [...files].some(([file, { list }]) => before.get(file)?.list !== list)
    },
    all: () => [...files].flatMap(([file, { list }]) => (list ? [{ file, list }] : [])),
    alarms: () =>
      [...files]
        .filter(([, { problem }]) => problem !== undefined)
        .slice(0, MAX_ALARMS)
        .map(([file, { problem }]) => ({
          code: 'list-unreadable',
          subject: file,
          message: `the keeper cannot read ${file} as a list: ${problem}. Copy the file that nexus distribution list wrote, and let the keeper's user read it`,
        })),
  }
}

/** @throws if the file cannot be read, which may pass */
function parse(file: string, size: number): { list: ListView } | { problem: string } {
  try {
    const list = readListFile(file)
    if (list) return { list }
    if (size > MAX_LIST_BYTES) return { problem: 'it is larger than 256 MB, and not as the command wrote it' }
    return { list: readList(JSON.parse(readFileSync(file, 'utf8'))) }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall) throw error
    // The parser's message quotes the file, which is private.
    return { problem: error instanceof SyntaxError ? 'it is not JSON, or is cut off' : (error as Error).message }
  }
}
