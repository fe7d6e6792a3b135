import { claimCall } from '@nexus/cover/onchain/distribution/calls'
import type { DistributionAt } from '@nexus/cover/onchain/distribution/read'
import { type Claim, type DistributionList, readList } from '@nexus/cover/terms/distribution/list'
import { NexusError } from '@nexus/kit/errors'
import { parseJson, readBytes } from '../shared/files.ts'
import { type Deps, type PlannedCall, simulate } from '../shared/write.ts'

export const MAX_LIST_BYTES = 256 * 1024 * 1024

export const listIn = async (file: string): Promise<DistributionList> =>
  readList(parseJson(file, (await readBytes(file, MAX_LIST_BYTES)).toString('utf8')))

export interface PlannedClaims {
  calls: PlannedCall[]
  /** Their sum; null if something has to be collected first. */
  assets: bigint | null
}

/** The claims that would pay somebody now. Where money has to be collected first, all of them. */
export async function planClaims(
  deps: Deps,
  at: DistributionAt,
  claims: readonly Claim[],
  isPrepared: boolean,
): Promise<PlannedClaims> {
  const calls = claims.map(claim => claimCall(at.distribution, claim))
  if (!isPrepared) return { calls: calls.map(call => ({ ...call, afterOthers: true as const })), assets: null }
  const paying: PlannedCall[] = []
  let assets = 0n
  for (const call of calls) {
    const paid = await simulate(deps, call).catch(error => {
      if (error instanceof NexusError && error.details['reason'] === 'Distributions_NothingPaid') return 0n
      throw error
    })
    if (paid === 0n) continue
    assets += paid as bigint // what claim returns
    paying.push(call)
  }
  return { calls: paying, assets }
}
