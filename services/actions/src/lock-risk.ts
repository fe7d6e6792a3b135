/** A round lapses only when its `results` says so, and anybody can name any contract there. Such a contract can lock the round's money. */
import type { Posting } from '@nexus/chain/teller-results'
import { refusal } from '@nexus/kit/refusal'
import { type Address, isAddressEqual, type PublicClient, zeroAddress } from 'viem'
import { say } from './messages.ts'
import { isTellerResults, readClaimedPosting } from './posting.ts'
import { hasOverlongTimes, requireLimitedTimes, type Times } from './posting-times.ts'

export type LockRisk = ({ kind: 'overlong' } & Times) | { kind: 'unknown'; results: Address }

interface Results {
  /** Only a TellerResults has it. */
  posting?: Posting
  lockRisk?: LockRisk
}

/** @param matchPosts the network's own MatchPosts, which rounds of earlier releases name */
export async function readResults(
  client: Pick<PublicClient, 'readContract'>,
  results: Address,
  matchPosts: readonly Address[],
): Promise<Results> {
  if ([zeroAddress, ...matchPosts].some(one => isAddressEqual(one, results))) return {}
  const claimed = await readClaimedPosting(client, results)
  const proven = claimed && (await isTellerResults(results, claimed)) ? { posting: claimed } : undefined
  if (!claimed || !hasOverlongTimes(claimed)) return proven ?? { lockRisk: { kind: 'unknown', results } }
  const { postSeconds, windowSeconds } = claimed
  return { ...proven, lockRisk: { kind: 'overlong', postSeconds, windowSeconds } }
}

/** Comes before a round gets money, and never before money leaves it. @throws Refusal `overlong-round`, `unknown-results` */
export function requireNoLockRisk({ lockRisk }: Results): void {
  if (lockRisk?.kind !== 'unknown') requireLimitedTimes(lockRisk)
  else {
    const { results } = lockRisk
    throw refusal('unknown-results', say('unknownResults', { contract: { account: results } }), { results })
  }
}
