import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { PublishConfig } from './config.ts'

/** Files that were read back from the public URL. `destination` changes with the configuration, `version` with the file. */
export const publishedMigration = `
  CREATE TABLE published (
    name TEXT PRIMARY KEY, destination TEXT NOT NULL, version TEXT NOT NULL, checked_at_ms INTEGER NOT NULL
  ) STRICT;
`

export interface DuePack {
  aepId: Hex
  /** The root of the receipts in the stored zip; empty until it has them. */
  version: string
}

export const destinationOf = ({ publicUrl, folder, s3 }: PublishConfig): string => `${publicUrl} ${folder ?? s3?.url}`

/** Records what is published, so that a restart repeats nothing and forgets nothing. */
export function openLedger(database: Store, destination: string) {
  return {
    destination,
    /** Anchored packs that are not published in their stored version, or were last checked before a time. New ones come first. */
    duePacks: (checkedBeforeMs: number): DuePack[] =>
      database.all<DuePack>(
        `SELECT packs.aep_id AS aepId, coalesce(packs.stored_set, '') AS version
         FROM packs JOIN anchors USING (aep_id)
         LEFT JOIN published ON published.name = 'packs/' || packs.aep_id || '.zip' AND published.destination = ?
           AND published.version = coalesce(packs.stored_set, '')
         WHERE packs.state IN ('accepted', 'archived') AND (published.name IS NULL OR published.checked_at_ms < ?)
         ORDER BY published.name IS NOT NULL, packs.position DESC`,
        destination,
        checkedBeforeMs,
      ),
    find: (name: string) =>
      database.get<{ version: string; checkedAtMs: number }>(
        'SELECT version, checked_at_ms AS checkedAtMs FROM published WHERE name = ? AND destination = ?',
        name,
        destination,
      ),
    record(name: string, version: string, nowMs: number): void {
      database.run(
        `INSERT INTO published (name, destination, version, checked_at_ms) VALUES (?, ?, ?, ?) ON CONFLICT (name)
         DO UPDATE SET destination = excluded.destination, version = excluded.version, checked_at_ms = excluded.checked_at_ms`,
        name,
        destination,
        version,
        nowMs,
      )
    },
    /** Makes every file due for a check. */
    expireAll(): void {
      database.run('UPDATE published SET checked_at_ms = -1')
    },
  }
}
