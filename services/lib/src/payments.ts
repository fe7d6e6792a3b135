/** `nexus/payments`: the pipeline from a list or a payout on chain to a person's phone or account. It needs Node. */

import './require-node.ts'
import '@nexus/runtime/process/no-maglev'

export type { LedgerParameters } from './payments/ledger.ts'
export * from './payments/lists.ts'
export * from './payments/payouts.ts'
