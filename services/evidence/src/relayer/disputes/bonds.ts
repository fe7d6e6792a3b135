import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import type { Hex } from '@nexus/kit/canonical'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { LATE_BLOCKS } from '@nexus/runtime/events/follow'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'
import type { Sender } from '@nexus/runtime/sender/sender'
import { encodeFunctionData } from 'viem'

export interface BondsDeps {
  chain: Chain
  database: Store
  sender: Pick<Sender, 'submit'>
}

interface OwnDispute {
  aepId: Hex
  address: Hex
  blockNumber: number
}

export const disputeKey = (aepId: Hex): string => `dispute:${aepId}`

/** Follows the bonds of this operator's disputes, each in the contract that took it. */
export function watchBonds({ chain, database, sender }: BondsDeps) {
  const paidOut = new Set<Hex>()
  return {
    list: (): OwnDispute[] =>
      database
        .all<OwnDispute>(
          `SELECT substr(key, length('dispute:') + 1) AS aepId, target AS address, block_number AS blockNumber
           FROM calls WHERE key LIKE 'dispute:%' AND success = 1`,
        )
        .filter(({ aepId }) => !paidOut.has(aepId)),
    /** Has the bonds of ended disputes paid out. @returns how many disputes are open */
    async settle(head: Head, disputes: readonly OwnDispute[]): Promise<number> {
      const reader = createBatchReader(chain, head)
      const areOpen = await Promise.all(
        disputes.map(async ({ aepId, address, blockNumber }) => {
          if (head.number < blockNumber) return true
          const settle = { address, abi: disputeBondAbi, functionName: 'settle', args: [aepId] } as const
          const outcome = await reader.ask(settle)
          if (outcome.ok)
            sender.submit({ key: `settle-dispute:${aepId}`, to: address, data: encodeFunctionData(settle) })
          else if (outcome.refusal === 'Disputes_NotBonded' && head.number > blockNumber + LATE_BLOCKS)
            paidOut.add(aepId)
          // Without a ruling, the contract can keep a bond for years. That dispute is not open.
          return !outcome.ok && outcome.refusal === 'Disputes_Open'
        }),
      )
      return areOpen.filter(Boolean).length
    },
  }
}
