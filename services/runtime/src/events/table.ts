import { randomInt } from 'node:crypto'
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import path from 'node:path'
import type { DatabaseSync } from 'node:sqlite'
import { crc32 } from 'node:zlib'
import { isBusy, isDamaged, SQLITE_CORRUPT } from '../database/sqlite-errors.ts'
import { type EventFilter, matches, type RpcEvent } from './late-events.ts'
import type { Blocks } from './logs.ts'
import { eventsInMemory } from './memory.ts'
import { type CachedEvents, type Coverage, type EventTable, isCovered, withBlocks } from './ranges.ts'

/** Another schema needs another file name, because several releases can share the folder. */
const FILE = 'events-1.db'
const SCHEMA = `
  CREATE TABLE IF NOT EXISTS scopes (id INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE, json TEXT NOT NULL, crc INTEGER NOT NULL, writtenAtMs INTEGER NOT NULL);
  CREATE TABLE IF NOT EXISTS events (
    scope INTEGER NOT NULL REFERENCES scopes ON DELETE CASCADE, block INTEGER NOT NULL,
    topic0 TEXT, topic1 TEXT, topic2 TEXT, topic3 TEXT, json TEXT NOT NULL, crc INTEGER NOT NULL
  );
  CREATE INDEX IF NOT EXISTS events_block ON events (scope, block);
  CREATE INDEX IF NOT EXISTS events_topics ON events (scope, topic0, topic1, block)`
const TOPICS = [0, 1, 2, 3]
const MAX_AGE_MS = 90 * 86_400_000
const LOCK_TIMEOUT_MS = 5_000

/** One endpoint and filter. A cleared scope gets another random ID, so a process notices that its events are gone. */
interface Scope extends Coverage {
  id: number
}
const NO_SCOPE: Scope = { id: 0, anchor: null, ranges: [] }

/**
 * The event cache of commands: one SQLite table, which processes share. Events and their ranges change in one transaction.
 * A damaged file is replaced.
 * @param onUnwritable called once; the process then caches in memory
 */
export function openEventTable(folder: string, onUnwritable: (error: Error) => void): EventTable {
  const file = path.join(folder, FILE)
  let fallback: EventTable | undefined

  /** Each transaction opens the file, so the user can delete it at any time. @returns undefined if it failed */
  function transact<T>(mode: 'read' | 'write', work: (db: DatabaseSync) => T): T | undefined {
    if (mode === 'read' && !existsSync(file)) return undefined
    try {
      if (mode === 'write') mkdirSync(folder, { recursive: true, mode: 0o700 })
      const db = new (process.getBuiltinModule('node:sqlite').DatabaseSync)(file, { timeout: LOCK_TIMEOUT_MS })
      try {
        db.exec(mode === 'write' ? `BEGIN IMMEDIATE; ${SCHEMA}` : 'BEGIN')
        const result = work(db)
        db.exec('COMMIT')
        return result
      } finally {
        db.close()
      }
    } catch (error) {
      if (isBusy(error) || (isDamaged(error) && remove(file)) || mode === 'read' || fallback) return undefined
      fallback = eventsInMemory()
      onUnwritable(error as Error) // SQLite and the file system throw nothing else
      return undefined
    }
  }

  const view = (key: string, scope: Scope): CachedEvents => ({
    anchor: scope.anchor,
    ranges: scope.ranges,
    find: (filter, blocks) =>
      transact('read', db => (readScope(db, key).id === scope.id ? findEvents(db, scope, filter, blocks) : undefined)),
    findBlockBefore(before) {
      const sql = 'SELECT max(block) AS block FROM events WHERE scope = ? AND block < ?'
      const block = transact('read', db => db.prepare(sql).get(scope.id, before)?.['block'])
      return typeof block === 'number' ? BigInt(block) : undefined
    },
    add: async (blocks, events, final) =>
      transact('write', db => {
        const stored = readScope(db, key)
        // Another process has moved the anchor, perhaps on another chain.
        if (stored.anchor && ![scope.anchor?.hash, final.hash].includes(stored.anchor.hash)) return undefined
        const grown = { id: stored.id || randomInt(1, 2 ** 48), ...withBlocks(stored, blocks, final) }
        const added = events.filter(event => !isCovered(stored, event))
        writeScope(db, key, grown, added)
        return view(key, grown)
      }),
    clear() {
      transact('write', db => db.prepare('DELETE FROM scopes WHERE id = ?').run(scope.id))
      return view(key, NO_SCOPE)
    },
  })

  return async key => fallback?.(key) ?? view(key, transact('read', db => readScope(db, key)) ?? NO_SCOPE)
}

function remove(file: string): boolean {
  try {
    rmSync(file, { force: true })
    return true
  } catch {
    return false
  }
}

/** SQLite checks the structure of its pages, and not their content. */
function withChecksum(value: object): [string, number] {
  const json = JSON.stringify(value)
  return [json, crc32(json)]
}

function parseChecked<T>({ json, crc }: Record<string, unknown>): T {
  if (typeof json === 'string' && crc32(json) === crc) return JSON.parse(json)
  throw Object.assign(new Error('a row has a wrong checksum'), { errcode: SQLITE_CORRUPT })
}

function readScope(db: DatabaseSync, key: string): Scope {
  const row = db.prepare('SELECT json, crc FROM scopes WHERE key = ?').get(key)
  return row ? parseChecked(row) : NO_SCOPE
}

function writeScope(db: DatabaseSync, key: string, scope: Scope, added: readonly RpcEvent[]): void {
  db.prepare(
    `INSERT INTO scopes VALUES (?, ?, ?, ?, ?)
     ON CONFLICT (id) DO UPDATE SET json = excluded.json, crc = excluded.crc, writtenAtMs = excluded.writtenAtMs`,
  ).run(scope.id, key, ...withChecksum(scope), Date.now())
  db.prepare('DELETE FROM scopes WHERE writtenAtMs < ?').run(Date.now() - MAX_AGE_MS)
  const insert = db.prepare('INSERT INTO events VALUES (?, ?, ?, ?, ?, ?, ?, ?)')
  for (const event of added) {
    const topics = TOPICS.map(n => event.topics[n]?.toLowerCase() ?? null)
    insert.run(scope.id, Number(event.blockNumber), ...topics, ...withChecksum(event))
  }
}

function findEvents(db: DatabaseSync, scope: Scope, filter: EventFilter, { from, to }: Blocks): RpcEvent[] {
  const given = TOPICS.filter(n => filter.topics?.[n]?.length)
  const rows = db.prepare(
    `SELECT json, crc FROM events INDEXED BY ${given[0] === 0 && from < to ? 'events_topics' : 'events_block'}
     WHERE scope = ? AND block BETWEEN ? AND ? ${given.map(n => `AND topic${n} IN (SELECT value FROM json_each(?))`).join(' ')}
     ORDER BY rowid`,
  )
  const topics = given.map(n => JSON.stringify([filter.topics?.[n]].flat()).toLowerCase())
  // Another process may have added ranges, which the caller takes for gaps.
  return rows
    .all(scope.id, from, to, ...topics)
    .map(parseChecked<RpcEvent>)
    .filter(event => isCovered(scope, event) && matches(filter, event))
}
