/** Whether the difference between two values of an index changes what a cover pays. */
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import type { Hex } from '@nexus/kit/canonical'
import { decodeFormula, type Formula, formulaIdOf, payoutAt } from '@nexus/kit/formula'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import type { Contracts } from './contracts.ts'

export interface StakesDeps {
  chain: Chain
  contracts: Pick<Contracts, 'findTermsStore'>
  log: Log
}

/** @returns a function that leaves out the covers which pay the same on both values. One whose formula cannot be read stays. */
export function createStakes({ chain, contracts, log }: StakesDeps) {
  const formulas = new Map<Hex, Formula>()

  async function readFormula(head: Head, formulaId: Hex): Promise<Formula | undefined> {
    try {
      const address = formulas.has(formulaId) ? undefined : await contracts.findTermsStore(head)
      if (address) {
        const call = { address, abi: termsStoreAbi, functionName: 'formulaOf', args: [formulaId] } as const
        const [header, words] = await createBatchReader(chain, head).read<[bigint, bigint[]]>(call)
        if (formulaIdOf({ header, words }) === formulaId) formulas.set(formulaId, decodeFormula({ header, words }))
      }
    } catch (error) {
      log.warn({ formulaId, ...errorFields(error) }, 'payout formula not read: its covers count as at stake')
    }
    return formulas.get(formulaId)
  }

  return async (head: Head, covers: readonly SoldWindow[], anchored: bigint, own: bigint): Promise<SoldWindow[]> => {
    const atStake: SoldWindow[] = []
    for (const [formulaId, group] of Map.groupBy(covers, cover => cover.formulaId)) {
      const formula = formulaId && (await readFormula(head, formulaId))
      if (!formula || payoutAt(formula, anchored).payoutWad !== payoutAt(formula, own).payoutWad) atStake.push(...group)
    }
    return atStake
  }
}
