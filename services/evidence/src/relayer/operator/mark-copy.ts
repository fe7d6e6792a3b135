import { openStore } from '@nexus/runtime/database/sqlite'
import { readRelayerConfig } from '../config.ts'
import { beginRecovery, markFirst } from '../recovery.ts'
import { migrations } from '../state.ts'

/** The original may have signed since the copy was made, so the copy's database begins a recovery: see recovery.ts. */
export function markCopy(configFile: string): void {
  const database = openStore(readRelayerConfig(configFile).databaseFile, migrations)
  try {
    database.atomically(() => {
      markFirst(database)
      beginRecovery(database)
    })
  } finally {
    database.close()
  }
}
