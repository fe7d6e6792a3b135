import { findSuccessors, type RoundsChain } from '@nexus/actions/successors'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { KeeperCall, Plan, View } from '../tasks/job.ts'
import type { Gift, RoundHistory } from './round-events.ts'

const MAX_STEPS = 50
const LATE_SECONDS = 600

export const refundCommand = (round: Hex, { projectId, contributor, token }: Gift): string =>
  `refund ${round} ${projectId} ${contributor}${token === 0 ? '' : ` --token ${token}`}`

/** Unix seconds. Rounds of the first release lack the function, and refund at once. */
const refundableFrom = (round: Hex, view: View, account: string): Promise<number> =>
  view
    .read<bigint>({ address: round, abi: quadraticRoundAbi, functionName: 'refundableFrom', args: [account] })
    .then(Number, error => {
      if (error instanceof NexusError && error.code === 'read-failed') return 0
      throw error
    })

/**
 * Refunds the donors that were removed and did not register again. A donation counts in the match until it is refunded, and the end of
 * the review freezes it. So these refunds have no minimum amount, and a budget that no other work can use up. A wallet that was
 * replaced is not refunded: the money would go to the lost wallet, and its successor can register until the review ends.
 */
export async function planRemovals(
  chain: RoundsChain,
  round: Hex,
  view: View,
  history: RoundHistory,
  { gate, reviewUntil }: { gate: Hex; reviewUntil: number },
): Promise<Plan> {
  const now = view.head.timestamp
  const gifts = [...history.gifts.values()].filter(({ contributor }) => history.removed.has(contributor))
  const donors = await Promise.all(
    [...Map.groupBy(gifts, gift => gift.contributor)].map(async ([account, gifts]) => ({
      account,
      gifts,
      from: await refundableFrom(round, view, account),
    })),
  )
  const refundable = donors.filter(({ from }) => from <= now)
  const successors = await findSuccessors(
    chain,
    { round, gate },
    refundable.map(({ account }) => account),
  )
  const due = refundable.filter(({ account }) => !successors.has(account))
  const steps = due
    .flatMap(({ gifts, from }) => gifts.map(gift => ({ gift, from })))
    .slice(0, MAX_STEPS)
    .map(({ gift, from }): KeeperCall => {
      const args = [gift.projectId, gift.contributor, gift.token]
      return {
        // A donor can come back, donate and be removed again.
        key: `refund-removed:${round}:${args.join(':')}:${from}`,
        call: { address: round, abi: quadraticRoundAbi, functionName: 'refund', args },
        what: `refund the removed donor ${gift.contributor} of round ${round}`,
        command: `nexus round ${refundCommand(round, gift)}`,
        budget: 'removals',
      }
    })
  const overdue = steps.slice(0, 1).map(({ command }) => ({
    code: 'removal-late',
    message: `removed donors count in the match of round ${round} unless they are refunded before ${formatUtcSeconds(reviewUntil)}. Anyone can go on: ${command}`,
    afterSeconds: Math.min(LATE_SECONDS, Math.floor((reviewUntil - now) / 2)),
  }))
  const skipped = donors
    .filter(({ from }) => from >= reviewUntil)
    .map(({ account }) => ({
      what: `refund the removed donor ${account} of round ${round}`,
      why: 'the review ends before its time to register again does, so its donations count in the match',
      command: `nexus round show ${round}`,
    }))
  const replaced = [...successors].map(([account, successor]) => ({
    what: `refund the removed donor ${account} of round ${round}`,
    why: `${successor} has replaced that wallet, and takes over its donations if it registers before ${formatUtcSeconds(reviewUntil)}`,
    command: `nexus round register ${round}`,
  }))
  // No event of the round tells that a successor was revoked too.
  const latest = successors.size > 0 ? Math.min(now + LATE_SECONDS, reviewUntil) : reviewUntil
  const lookAt = donors.reduce((min, { from }) => (from > now ? Math.min(min, from) : min), latest)
  return { steps, overdue, skipped: [...skipped, ...replaced], lookAt }
}
