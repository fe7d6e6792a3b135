import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'

/** The log of payees stays: it has only hashes that the chain shows too. */
export function erasePayeeRecords(store: Store, personKey: Hex): void {
  store.run('DELETE FROM deaths WHERE personKey = ?', personKey)
  store.run("UPDATE payout_decisions SET reason = '' WHERE recipient LIKE ?", `%${personKey}%`)
}
