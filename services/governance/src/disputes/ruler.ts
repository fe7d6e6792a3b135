/** Who rules on evidence: the seats or, before the hand-over, whoever holds the role. */

import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { generationOf } from '@nexus/chain/generations'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { type Address, isAddressEqual } from 'viem'
import { roleId } from '../powers/roles.ts'
import { MAX_SEATS } from '../seats.ts'

/** Whether the account owns or signs for a seat whose term runs, or holds a role that rules. All its reads can be batched. */
export async function isRuler({ client, manifest }: SmallChainReader, account: Address, now: number): Promise<boolean> {
  const { accessManager, governance } = manifest
  const roles = (['RULING', 'ADJUDICATOR'] as const).map(async role => {
    const args = [roleId(role, generationOf(manifest)), account] as const
    const [hasRole] = await client.readContract({
      address: accessManager,
      abi: accessManagerAbi,
      functionName: 'hasRole',
      args,
    })
    return hasRole
  })
  const seats = Array.from({ length: MAX_SEATS }, async (_, seatId) => {
    if (!governance) return false
    const module = { address: governance.nvm, abi: nexusValidationModuleAbi } as const
    const { owner, signer, termEndsAt } = await client.readContract({
      ...module,
      functionName: 'seatOf',
      args: [seatId],
    })
    return now < termEndsAt && (isAddressEqual(owner, account) || signer.toLowerCase() === account.toLowerCase())
  })
  return (await Promise.all([...roles, ...seats])).includes(true)
}
