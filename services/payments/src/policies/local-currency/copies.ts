import type { BridgeConfig } from '../../formats/config/bridge.ts'
import type { Vault } from '../../people/vault/types.ts'
import { isJournalError } from '../../store/journal/journal.ts'
import { openStorage, type Storage } from '../../store/journal/storage.ts'
import { defaultBridgeJournal } from '../journal.ts'

/** Where a seller keeps its own copy of its rates. The place comes from the configuration, never from the book. */
export function openRateCopies(config: BridgeConfig, vault: Pick<Vault, 'recipientKey'>): Storage {
  const key = vault.recipientKey(`\0rates ${config.chain.chainId} ${config.chain.fiatOrders}`)
  const storage = openStorage(config.journal ?? defaultBridgeJournal(config), `rates-${key.slice(2, 18)}`)
  return {
    ...storage,
    write(name, text) {
      try {
        storage.write(name, text)
      } catch (error) {
        // A bridge whose key is in a read-only folder sells without a journal, and warns of that.
        if (config.journal !== undefined || !isJournalError(error)) throw error
      }
    },
  }
}
