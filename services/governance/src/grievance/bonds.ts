/** How much of a respondent's bond is free, and what the respondent must pay beside it. */
import { hasFunction } from '@nexus/actions/has-function'
import type { Readable } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { type Address, erc20Abi } from 'viem'
import { grievanceAssets, viewBond, viewReserved } from './accounts.ts'
import type { CaseStanding } from './case.ts'
import { grievanceContracts } from './contracts.ts'

type BondReader = SmallChainReader & Readable

export interface BondDescription {
  bondAssets: bigint
  /** The claims of open cases; null on contracts of the first release, which reserve nothing. */
  claimedAssets: bigint | null
  forNewCasesAssets: bigint
  /** The part for which the respondent has given notice. */
  noticedAssets: bigint
  /** Unix seconds; null without a notice. */
  releasableAt: number | null
  /** Until then the bond cannot be released, and pays no settlement. Unix seconds; null if it is not committed now. */
  committedUntil: number | null
  /** Cases owe this to the respondent. */
  owedAssets: bigint
}

/** Contracts of earlier releases know no commitments. */
export const canCommit = (chain: BondReader): Promise<boolean> =>
  hasFunction(chain, grievanceContracts(chain).respondents.address, 'commit(uint40)')

async function readCommitment(chain: BondReader, respondent: Address): Promise<number | null> {
  if (!(await canCommit(chain))) return null
  const { respondents } = grievanceContracts(chain)
  const [until, { timestamp }] = await Promise.all([
    chain.client.readContract({ ...respondents, functionName: 'committedUntil', args: [respondent] }),
    chain.client.getBlock(),
  ])
  return until > timestamp ? until : null
}

export async function describeBond(chain: BondReader, respondent: Address): Promise<BondDescription> {
  const [{ bondAssets, releasableAt, owedAssets }, answer, committedUntil] = await Promise.all([
    viewBond(chain, respondent),
    unlessRefused(() => viewReserved(chain, respondent)),
    readCommitment(chain, respondent),
  ])
  const reserved = 'value' in answer ? answer.value : null
  const noticedAssets = reserved?.noticedAssets ?? (releasableAt ? bondAssets : 0n)
  return {
    bondAssets,
    claimedAssets: reserved?.reservedAssets ?? null,
    forNewCasesAssets: reserved?.setAsideAt ? bondAssets - noticedAssets : bondAssets,
    noticedAssets,
    releasableAt: releasableAt || null,
    committedUntil,
    owedAssets,
  }
}

/**
 * Computes the part of a settlement that the bond does not cover, after the claims of other open cases. A committed bond covers none.
 * @returns that amount, and whether the respondent has allowed the ledger to take it
 */
export async function readShortfall(
  chain: BondReader,
  standing: Pick<CaseStanding, 'respondent' | 'claimedAssets'>,
  settledAssets: bigint,
): Promise<{ shortfallAssets: bigint; isApproved: boolean }> {
  const { respondent } = standing
  const [{ bondAssets, claimedAssets, committedUntil }, { asset, spender }] = await Promise.all([
    describeBond(chain, respondent),
    grievanceAssets(chain),
  ])
  const others = claimedAssets === null ? 0n : claimedAssets - standing.claimedAssets
  const free = committedUntil === null && bondAssets > others ? bondAssets - others : 0n
  const shortfallAssets = settledAssets > free ? settledAssets - free : 0n
  const allowance = await chain.client.readContract({
    address: asset,
    abi: erc20Abi,
    functionName: 'allowance',
    args: [respondent, spender],
  })
  return { shortfallAssets, isApproved: allowance >= shortfallAssets }
}
