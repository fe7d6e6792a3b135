/** A publisher counts requests by address, so the services of a node take turns at each host. */
import { rmSync } from 'node:fs'
import path from 'node:path'
import type { DatabaseSync } from 'node:sqlite'
import { openSqliteFile } from '../database/sqlite-file.ts'

const FILE = 'rate-limits.db'
const LOCK_TIMEOUT_MS = 2_000

/** The same in all processes, and no setting of the clock moves it. */
const uptimeMs = () => Number(process.hrtime.bigint() / 1_000_000n)

export interface SharedLimit {
  /** Books the next free turn. @returns the milliseconds until then */
  reserve(intervalMs: number): number
  /** Prolongs the pause that the host has asked for; 0 only reads it. @returns the milliseconds that are left of it */
  pause(ms: number): number
}

/** Its times count from the machine's start, so a node begins without it. */
export const resetRateLimits = (folder: string): void => rmSync(path.join(folder, FILE), { force: true })

export function sharedLimit(folder: string, host: string): SharedLimit {
  /** Moves a time on by `stepMs`, to at least `minMs` from now. @returns how far ahead it is */
  function advance(name: string, stepMs: number, minMs: number): number {
    let db: DatabaseSync | undefined
    try {
      db = openSqliteFile(path.join(folder, FILE), { timeout: LOCK_TIMEOUT_MS })
      db.exec('PRAGMA synchronous=OFF; CREATE TABLE IF NOT EXISTS times (name TEXT PRIMARY KEY, atMs REAL NOT NULL)')
      const sql =
        'INSERT INTO times VALUES (?, ?) ON CONFLICT DO UPDATE SET atMs = max(atMs + ?, excluded.atMs) RETURNING atMs'
      const [row] = db.prepare(sql).all(`${name} ${host}`, uptimeMs() + minMs, stepMs)
      return Math.max(0, Number(row?.['atMs']) - uptimeMs())
    } catch {
      return minMs // a full disk must not stop a measurement: the limit of the process still holds
    } finally {
      db?.close()
    }
  }
  return { reserve: intervalMs => advance('turn', intervalMs, 0), pause: ms => advance('pause', 0, ms) }
}
