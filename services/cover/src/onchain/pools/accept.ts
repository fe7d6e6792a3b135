import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { inputError } from '@nexus/kit/errors'
import { readPoolsVersion } from '@nexus/runtime/pools/version'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { acceptCall } from './calls.ts'
import { readOpening } from './read.ts'
import { findSeller } from './read-seller.ts'

/**
 * Plans the manager's consent. There is no call if it has consented already.
 * @throws NexusError `no-such-pool`, `not-manager`, `not-supported`
 */
export async function planAcceptance(sender: Sender, poolId: Hex): Promise<{ calls: PlannedCall[]; seller: Address }> {
  const { network, account } = sender
  const [{ terms, opening }, version] = await Promise.all([readOpening(network, poolId), readPoolsVersion(network)])
  const { manager } = terms
  if (!isAddressEqual(manager, account.address))
    throw inputError('not-manager', `only its seller, ${manager}, can accept pool ${poolId}: use that account`, {
      poolId,
      manager,
    })
  if (await findSeller(network, { poolId, manager, opening }, version)) return { calls: [], seller: manager }
  if (version === 1)
    throw inputError(
      'not-supported',
      "this chain has pools of the first version, which cannot record consent: add today's pools with `nexus deploy pools`, and open a new pool there",
      { poolId },
    )
  const call = acceptCall(network.manifest, poolId)
  await simulateCall(sender, call)
  return { calls: [call], seller: manager }
}
