import { readdir, stat } from 'node:fs/promises'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { keepHeapSmall } from './small-heap.ts'

/** How far each file has been read. Rows that somebody changes later are not read again: a signed reading does not change. */
export const filesMigration = `CREATE TABLE files (
  path TEXT PRIMARY KEY, modifiedMs INTEGER NOT NULL, until INTEGER NOT NULL -- time of its last reading
) STRICT`

export const fileStatesMigration = `
  ALTER TABLE files ADD COLUMN mapping TEXT;
  ALTER TABLE files ADD COLUMN since INTEGER;
  ALTER TABLE files ADD COLUMN interval INTEGER;
  ALTER TABLE files ADD COLUMN retryAt INTEGER;
  ALTER TABLE files ADD COLUMN problem TEXT`

export const takenRowsMigration = `
  ALTER TABLE files ADD COLUMN clock TEXT;
  ALTER TABLE files ADD COLUMN checksums TEXT`

/** Earlier releases told such a file only by these words. */
export const unitStepMigration = `
  ALTER TABLE files ADD COLUMN hasUnitStep INTEGER NOT NULL DEFAULT 0;
  UPDATE files SET hasUnitStep = 1 WHERE problem LIKE '%If the unit has changed, move the older files away%'`

/** Times are unix seconds. */
export interface FileState {
  path: string
  modifiedMs: number
  /** Hash of the mapping with which it was read. */
  mapping: string | null
  /** Its first reading. */
  since: number | null
  /** Its last reading that was taken. */
  until: number
  /** Seconds between its amounts of rain. Null if it has none, or was never taken. */
  interval: number | null
  /** It is read again then, even if unchanged. */
  retryAt: number | null
  /** Why it, or some of its rows, are set aside. */
  problem: string | null
  /** It is 1 while the file is set aside because its unit seems to have changed. */
  hasUnitStep: 0 | 1
  /** JSON: the settings by which `until` was dated. */
  clock?: string | null
  /** JSON: of each metric's values up to `until`. */
  checksums?: string | null
}

export const stateOf = (store: Store, file: string): FileState =>
  store.get<FileState>('SELECT * FROM files WHERE path = ?', file) ?? {
    path: file,
    modifiedMs: 0,
    mapping: null,
    since: null,
    until: 0,
    interval: null,
    retryAt: null,
    problem: null,
    hasUnitStep: 0,
  }

export function saveState(store: Store, state: FileState): void {
  const {
    path: file,
    modifiedMs,
    until,
    mapping,
    since,
    interval,
    retryAt,
    problem,
    clock = null,
    checksums = null,
    hasUnitStep,
  } = state
  const insert = 'INSERT OR REPLACE INTO files VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)'
  store.run(insert, file, modifiedMs, until, mapping, since, interval, retryAt, problem, clock, checksums, hasUnitStep)
}

/** With old workbooks, which are not read: their owner must hear of it. */
const DATA = /^(?!\.|~\$).*\.(?:dat|csv|txt|tsv|xlsx?|ods|zrxp?|mis)$/i

/** @param pattern of the files' names. @throws NexusError `no-such-folder` */
export async function listFiles(folder: string, pattern = '*'): Promise<{ file: string; modifiedMs: number }[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch((cause: Error) => {
    throw inputError('no-such-folder', `${folder} cannot be read: ${cause.message}`, { folder }, cause)
  })
  const found = []
  let bytes = 0
  for (const entry of entries) {
    if (!entry.isFile() || !DATA.test(entry.name) || !path.matchesGlob(entry.name, pattern)) continue
    const file = path.join(entry.parentPath, entry.name)
    const info = await stat(file).catch(() => undefined) // it was just moved away
    bytes += info?.size ?? 0
    if (info) found.push({ file, modifiedMs: Math.floor(info.mtimeMs) })
  }
  keepHeapSmall(bytes)
  return found.sort((a, b) => (a.file < b.file ? -1 : 1))
}
