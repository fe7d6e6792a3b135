import { amountText } from '@nexus/actions/asset'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import type { Address } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { readUnit } from '../money.ts'
import { readRoundTerms } from '../rail/actions/rounds.ts'

/** A project's match by milestone, as `60 nxUSD + 40 nxUSD`. Null before the match is final, or if its result is posted. */
export async function readMilestonesText(
  network: GovernedNetwork,
  round: Address,
  projectId: number,
): Promise<string | null> {
  const matchedAssets = await network.client
    .readContract({ address: round, abi: quadraticRoundAbi, functionName: 'matchedOf', args: [projectId] })
    .catch(error => {
      if (revertDataOf(error) === undefined) throw error
      return null
    })
  if (matchedAssets === null) return null
  const { asset, milestoneBps } = await readRoundTerms(network, round)
  const unit = await readUnit(network, asset)
  // The round rounds each running total down.
  const dueAfter = (count: number) =>
    (matchedAssets * BigInt(milestoneBps.slice(0, count).reduce((sum, bps) => sum + bps, 0))) / 10_000n
  return milestoneBps.map((_, n) => amountText(dueAfter(n + 1) - dueAfter(n), unit)).join(' + ')
}
