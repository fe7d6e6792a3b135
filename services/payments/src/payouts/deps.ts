import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import type { Vault } from '../people/vault/types.ts'
import type { SenderNetwork } from '../store/onchain/known-orders.ts'

export interface PayoutDeps {
  store: Store
  vault: Vault
  /** An outside provider's copy. Its key has lists stored. */
  providerVault?: Vault | undefined
  network: SenderNetwork
  /** The programme's officers, if they are known. */
  terms?: { initiator: Hex; approver: Hex; provider?: Hex }
}
