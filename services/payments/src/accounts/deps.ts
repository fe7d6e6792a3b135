import type { Store } from '@nexus/runtime/database/sqlite'
import type { OpenVault } from '../people/vault/types.ts'

export interface AccountsDeps {
  store: Store
  /** Gives the names, and its key seals a month. */
  vault: OpenVault
  /** Of the wallet. */
  currency: string
  /** In the book's calendar. */
  nowMs: number
}
