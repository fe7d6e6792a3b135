import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { LEDGER_SCHEMA, migrations, openLedger } from '@nexus/payments/store/ledger'
import { isPostgresUrl, openPostgres } from '@nexus/runtime/database/postgres'
import { openStore } from '@nexus/runtime/database/sqlite'

/** Opens a ledger in plain text, as earlier releases made them. It has a row while it opens, or it would be encrypted as a new one. */
export function openPlainLedger(place: string, options: Parameters<typeof openLedger>[1] = {}) {
  if (!isPostgresUrl(place)) mkdirSync(place, { recursive: true, mode: 0o700 })
  const tables = isPostgresUrl(place)
    ? openPostgres(place, LEDGER_SCHEMA, migrations)
    : openStore(path.join(place, 'payments.db'), migrations)
  tables.run(
    "INSERT INTO exclusions (purpose, person, name, reason, excludedBy, excludedAt) VALUES ('', '', '', '', '', '')",
  )
  tables.close()
  const store = openLedger(place, options)
  store.run('DELETE FROM exclusions')
  return store
}
