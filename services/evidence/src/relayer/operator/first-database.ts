import { existsSync, readFileSync } from 'node:fs'
import { openStore } from '@nexus/runtime/database/sqlite'
import { migrations } from '../state.ts'

const DEADLINE = 'first start elsewhere until'
const FIRST_START_SECONDS = 86_400

/**
 * The database of a relayer that has never run, for its first start on another machine. It says that nothing was signed, which is soon
 * untrue. So the first call sets a deadline, and no later call moves it.
 * @returns undefined if the relayer has run or was restored, or after the deadline
 * @throws NexusError `store-in-use` while the relayer runs
 */
export function firstDatabase(file: string, nowSeconds: number): { bytes: Buffer; until: number } | undefined {
  if (!existsSync(file)) return undefined
  const store = openStore(file, migrations)
  let until: number
  try {
    if (store.get('SELECT 1 FROM followed UNION ALL SELECT 1 FROM recovery')) return undefined
    store.run('INSERT OR IGNORE INTO cursors (name, value) VALUES (?, ?)', DEADLINE, nowSeconds + FIRST_START_SECONDS)
    until = store.get<{ value: number }>('SELECT value FROM cursors WHERE name = ?', DEADLINE)?.value ?? 0
  } finally {
    store.close()
  }
  return nowSeconds < until ? { bytes: readFileSync(file), until } : undefined
}
