/** Deploys a TellerResults on any chain, also on a local one that has no CREATE2 factory yet. Node only. */
import { createWiring, type Sender } from '@nexus/actions/send-calls'
import type { Posting } from '@nexus/chain/teller-results'
import { ensureSingletonFactory } from '@nexus/runtime/chain/create2'
import { deployResults } from './deploy.ts'

export async function ensureResults(sender: Omit<Sender, 'abi'>, posting: Posting): Promise<void> {
  await ensureSingletonFactory(createWiring(sender))
  await deployResults(sender, posting)
}
