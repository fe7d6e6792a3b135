/** How much of a respondent's bond is free, and what the respondent must pay beside it. */
import { unlessRefused } from '@nexus/cover/onchain/unless-refused'
import type { SmallChainReader } from '@nexus/runtime/chain-reader'
import { type Address, erc20Abi } from 'viem'
import { grievanceAssets, viewBond, viewReserved } from './accounts.ts'
import type { CaseStanding } from './case.ts'

export interface BondDescription {
  bondAssets: bigint
  /** The claims of open cases; null on contracts of the first release, which reserve nothing. */
  claimedAssets: bigint | null
  forNewCasesAssets: bigint
  /** The part for which the respondent has given notice. */
  noticedAssets: bigint
  /** Unix seconds; null without a notice. */
  releasableAt: number | null
  /** Cases owe this to the respondent. */
  owedAssets: bigint
}

export async function describeBond(chain: SmallChainReader, respondent: Address): Promise<BondDescription> {
  const [{ bondAssets, releasableAt, owedAssets }, answer] = await Promise.all([
    viewBond(chain, respondent),
    unlessRefused(() => viewReserved(chain, respondent)),
  ])
  const reserved = 'value' in answer ? answer.value : null
  const noticedAssets = reserved?.noticedAssets ?? (releasableAt ? bondAssets : 0n)
  return {
    bondAssets,
    claimedAssets: reserved?.reservedAssets ?? null,
    forNewCasesAssets: reserved?.setAsideAt ? bondAssets - noticedAssets : bondAssets,
    noticedAssets,
    releasableAt: releasableAt || null,
    owedAssets,
  }
}

/**
 * Computes the part of a settlement that the bond does not cover, after the claims of other open cases.
 * @returns that amount, and whether the respondent has allowed the ledger to take it
 */
export async function readShortfall(
  chain: SmallChainReader,
  standing: Pick<CaseStanding, 'respondent' | 'claimedAssets'>,
  settledAssets: bigint,
): Promise<{ shortfallAssets: bigint; isApproved: boolean }> {
  const { respondent } = standing
  const [{ bondAssets, claimedAssets }, { asset, spender }] = await Promise.all([
    describeBond(chain, respondent),
    grievanceAssets(chain),
  ])
  const others = claimedAssets === null ? 0n : claimedAssets - standing.claimedAssets
  const free = bondAssets > others ? bondAssets - others : 0n
  const shortfallAssets = settledAssets > free ? settledAssets - free : 0n
  const allowance = await chain.client.readContract({
    address: asset,
    abi: erc20Abi,
    functionName: 'allowance',
    args: [respondent, spender],
  })
  return { shortfallAssets, isApproved: allowance >= shortfallAssets }
}
