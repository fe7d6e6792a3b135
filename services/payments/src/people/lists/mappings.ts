import type { Store } from '@nexus/runtime/database/sqlite'
import { personal } from '../../store/encryption/personal.ts'
import type { KeptColumns } from './header.ts'

/** Returns a text that only the ledger's key gives, so that nobody can test guesses against the kept hashes. */
export const keptSecret = (store: Store): string => `${personal(store, 'accepted values')}`

export const keptMappings = (store: Store): Map<string, KeptColumns> =>
  new Map(
    store
      .all<{ signature: string; mapping: string }>('SELECT signature, mapping FROM column_mappings')
      .map(({ signature, mapping }) => [signature, { ...JSON.parse(mapping), secret: keptSecret(store) }]),
  )

export function keepMapping(store: Store, signature: string, mapping: KeptColumns, by: string, at: string): void {
  store.run('DELETE FROM column_mappings WHERE signature = ?', signature)
  store.run(
    'INSERT INTO column_mappings (signature, mapping, chosenBy, chosenAt) VALUES (?, ?, ?, ?)',
    signature,
    JSON.stringify(mapping),
    by,
    at,
  )
}
