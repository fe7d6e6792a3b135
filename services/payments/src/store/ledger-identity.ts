import type { Store } from '@nexus/runtime/database/sqlite'
import { type Identity, newIdentity } from '../formats/sealed.ts'
import { personal, requireEncrypted } from './encryption/personal.ts'

export const identityMigration = 'CREATE TABLE ledger_identity (identity TEXT NOT NULL, recipient TEXT NOT NULL) STRICT'

/**
 * The identity with which the web page opens sealed uploads. It is made once, and the ledger's key protects it.
 * @throws NexusError `ledger-not-encrypted`
 */
export async function ledgerIdentity(store: Store): Promise<Identity> {
  requireEncrypted(store)
  const find = () => store.get<Identity>('SELECT identity, recipient FROM ledger_identity')
  const known = find()
  if (known) return known
  const made = await newIdentity()
  return store.atomically(() => {
    const other = find()
    if (other) return other
    store.run('INSERT INTO ledger_identity VALUES (?, ?)', personal(store, made.identity), made.recipient)
    return made
  })
}
