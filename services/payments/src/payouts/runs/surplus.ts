/** What a group's cover has paid for nobody, as when a stranger added to it, belongs to its seller. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { NexusError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { type Address, isAddressEqual } from 'viem'
import { requireRuns } from './view.ts'

/** The calls that move the surplus of a seller's groups to its deposit. It warns of a group that cannot be read, which keeps its surplus. */
export async function planSurplus(network: Readable, seller: Address): Promise<PlannedCall[]> {
  const { groups, payoutRuns: address } = await requireRuns(network)
  const calls: PlannedCall[] = []
  for (const group of groups.values().filter(one => isAddressEqual(one.seller, seller))) {
    const { initiator, approver, cover } = group
    const args = [{ initiator, approver, seller, coverId: BigInt(cover) }] as const
    const call = { address, abi: payoutRunsAbi, args }
    try {
      const { surplusAssets } = await withChainErrors(() =>
        network.client.readContract({ ...call, functionName: 'groupOf' }),
      )
      if (surplusAssets > 0n)
        calls.push({ ...call, label: "collect a group's surplus", functionName: 'releaseSurplus' })
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      console.error(
        `warning: your group of cover ${cover} cannot be read, so any surplus stays there until you withdraw again: ${printable(error.message)}`,
      )
    }
  }
  return calls
}
