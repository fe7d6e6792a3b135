import type { Abi } from 'viem'
import type { Chain } from '../chain/chain.ts'
import type { Account } from '../keys/keystore.ts'
import type { Clock } from '../service/clock.ts'
import type { TransactionsConfig } from '../service/config.ts'
import type { Log } from '../service/log.ts'
import type { Calls } from './calls.ts'

/** The moments after which a killed process must go on as if nothing had happened; tests kill there. */
export type SenderStep =
  'call-stored' | 'transaction-stored' | 'transaction-sent' | 'transaction-mined' | 'call-confirmed'

export interface SenderDeps {
  chain: Chain
  account: Account
  calls: Calls
  clock: Clock
  log: Log
  config: TransactionsConfig
  /** Names what contracts refuse with. */
  errors: Abi
  /** The gas limit of a call's transaction, if it has a fixed one. A call that needs more is dropped. */
  gasLimitOf?: ((key: string) => bigint | undefined) | undefined
  /** The wei that a call pays to its contract. It must not change for a key. Left out, calls pay nothing. */
  weiOf?: ((key: string) => bigint | undefined) | undefined
  /** Names the account in alarms, where a service pays from it on several chains. Left out, its address. */
  payer?: string | undefined
  /** Asked before a queued call gets a nonce. If it says no, the call is dropped. */
  mayStart?: ((key: string) => boolean) | undefined
  /** Whether a call may share a transaction with others. Anyone must be allowed to make it, and its contract must refuse it once it is done. */
  mayBatch?: ((key: string) => boolean) | undefined
  onStep?: ((step: SenderStep, key: string) => void) | undefined
}

/** The alarm of a call that can never succeed. */
export const SET_ASIDE = 'call-set-aside'
