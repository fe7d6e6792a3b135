/** Triggers note each changed record in the writer's own transaction, so no process and no new statement can forget to. */
import { hash } from 'node:crypto'
import type { Store } from '@nexus/runtime/database/sqlite'
import { noteFile } from './files.ts'
import { type ReplicatedTable, recordKinds } from './kinds.ts'
import { copiedColumns } from './records.ts'

/** Stands for a file, until the records that were there before the replica are written. */
const SEED = 'seed'

function defineTriggers(kind: string, table: ReplicatedTable, isPostgres: boolean): string[] {
  const { name, key, only, volatile = [] } = table
  const note = (row: 'NEW' | 'OLD') =>
    `INSERT INTO replica_changes (kind, key) SELECT '${kind}', ${row}.${key} WHERE ${row}.${key} <> ''${only ? ` AND ${row}.${only}` : ''}`
  const watched = copiedColumns(table).filter(column => !volatile.includes(column))
  return [
    ['insert', 'INSERT', note('NEW')],
    ['update', `UPDATE OF ${watched.join(', ')}`, `${note('NEW')}; ${note('OLD')} AND OLD.${key} <> NEW.${key}`],
    ['delete', 'DELETE', note('OLD')],
  ].flatMap(([suffix, event, body]) => {
    const trigger = `replicate_${name}_${suffix}`
    const create = `CREATE TRIGGER ${trigger} AFTER ${event} ON ${name} FOR EACH ROW`
    if (!isPostgres) return [`DROP TRIGGER IF EXISTS ${trigger}`, `${create} BEGIN ${body}; END`]
    return [
      `DROP FUNCTION IF EXISTS ${trigger} CASCADE`,
      `CREATE FUNCTION ${trigger}() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$ BEGIN ${body}; RETURN NULL; END $$`,
      `${create} EXECUTE FUNCTION ${trigger}()`,
    ]
  })
}

/** Does nothing unless the tables have changed. Records that the replica lacks get version 0, so they replace no later one. */
export function installTriggers(store: Store, isPostgres: boolean): void {
  store.atomically(() => {
    for (const [kind, tables] of Object.entries(recordKinds)) {
      const statements = tables.flatMap(table => defineTriggers(kind, table, isPostgres))
      const digest = hash('sha256', statements.join())
      if (store.get('SELECT kind FROM replica_triggers WHERE kind = ? AND digest = ?', kind, digest)) continue
      for (const sql of statements) store.run(sql)
      // A migration may have filled new columns.
      if (store.run('DELETE FROM replica_triggers WHERE kind = ?', kind).changes > 0)
        store.run('INSERT INTO replica_changes (kind, key) SELECT kind, key FROM replica_records WHERE kind = ?', kind)
      store.run('INSERT INTO replica_triggers (kind, digest) VALUES (?, ?)', kind, digest)
      for (const { name, key, only = '1 = 1' } of tables)
        store.run(
          `INSERT OR IGNORE INTO replica_records (kind, key, version, file)
           SELECT '${kind}', ${key}, 0, '${SEED}' FROM ${name} WHERE ${key} <> '' AND ${only}`,
        )
      noteFile(store, SEED, 0, 'unwritten')
    }
  })
}
