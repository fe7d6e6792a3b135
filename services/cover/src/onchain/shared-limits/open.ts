/** Opens the group of a pool file, after its pool. */
import { actionCall } from '@nexus/actions/action'
import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import { amountValue } from '@nexus/kit/message'
import { type Hex, isAddressEqual } from 'viem'
import { say } from '../holders/messages.ts'
import type { ParsedPool } from '../pools/pool-file.ts'
import { findGroup, sharedLimitsOf } from './read.ts'

/**
 * Plans no call for a pool without a group, or whose group is open.
 * @throws NexusError `no-shared-limits`, `other-members`
 */
export async function planGroupOpening(
  network: Readable,
  { group, asset }: ParsedPool,
  coverId: Hex,
): Promise<PlannedCall[]> {
  if (!group) return []
  const { limitAssets, members } = group
  const contract = sharedLimitsOf(network.manifest)
  const opened = await findGroup(network, coverId)
  if (!opened) {
    const sentence = say('openGroupCall', { count: members.length, limit: amountValue(limitAssets, asset) })
    return [actionCall(sentence, { ...contract, functionName: 'open', args: [BigInt(coverId), limitAssets, members] })]
  }
  // The members are no terms of the pool, so an edited file names the same pool.
  const changed = members.findIndex(({ account, premiumAssets }, n) => {
    const member = opened.seats[n]
    return !member || !isAddressEqual(member.account, account) || member.premiumAssets !== premiumAssets
  })
  if (changed < 0 && opened.limitAssets === limitAssets) return []
  throw inputError(
    'other-members',
    `this pool's group is open with another ${changed < 0 ? 'limit' : `account or premium for member ${changed}`}, and nobody can change a group. End this pool with "nexus pool end", let its depositors run "nexus pool collect", and open one with another startsAt`,
    { coverId },
  )
}
