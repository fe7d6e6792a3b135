import { readClaimedPosting } from '@nexus/actions/posting'
import { hasOverlongTimes } from '@nexus/actions/posting-times'
import type { RoundsChain } from '@nexus/actions/successors'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, HOUR } from '@nexus/kit/time'
import type { KeeperCall, View } from '../tasks/job.ts'
import { possible } from './possible.ts'

/**
 * Adds plain transfers to the pool on the last day of the review. Until then, the reviewer can return one that was a mistake. The round
 * has no event for a plain transfer, so the keeper looks every hour of that day.
 */
export async function planPlainTransfers(
  { client }: RoundsChain,
  round: Hex,
  view: View,
  { contributeUntil, reviewUntil, results }: { contributeUntil: number; reviewUntil: number; results: Hex },
): Promise<{ steps: KeeperCall[]; lookAt: number }> {
  const now = view.head.timestamp
  const from = Math.max(contributeUntil, reviewUntil - DAY)
  // In rounds of the third release, a call that is mined after the review sends the money to the commons.
  const until = reviewUntil - Math.min(HOUR, Math.floor((reviewUntil - from) / 2))
  if (now < from) return { steps: [], lookAt: from }
  if (now >= until) return { steps: [], lookAt: reviewUntil }
  const step: KeeperCall = {
    key: `add-plain-transfers:${round}`,
    call: { address: round, abi: quadraticRoundAbi, functionName: 'fundPool', args: [0n] },
    what: `add plain transfers to the pool of round ${round}`,
    command: `nexus round fund ${round} 0`,
    budget: 'rounds',
  }
  const steps = await possible(view, [step])
  // A keeper's settings do not name MatchPosts, so it cannot tell that from an unknown contract.
  const isLocking = steps.length > 0 && hasOverlongTimes(await readClaimedPosting(client, results))
  return { steps: isLocking ? [] : steps, lookAt: Math.min(now + HOUR, reviewUntil) }
}
