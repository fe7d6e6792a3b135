/** What waits for the teller and the guard of a COCM round, and for its organisers. */
import type { Duty } from '@nexus/actions/duty'
import { say } from '../actions/messages.ts'
import { readTellerPost } from '../cocm/post.ts'
import { kinds, type RoundContext, roundDuty } from './kinds.ts'

export async function findPostDuties(context: RoundContext): Promise<Duty[]> {
  const { chain, part, terms, status, now } = context
  const { posting } = terms
  const isOrganiser = part.isReviewer || part.isFunder || part.isTeller
  const hasProjects = part.applicants.some(({ projectId }) => projectId !== null)
  if (!posting || status !== 'open' || now < terms.reviewUntil || !hasProjects) return []
  if (!isOrganiser && !part.isGuard) return []
  const post = await readTellerPost(chain, { address: part.address, terms, posting }, { timestamp: now })
  if (post.status === 'pending') {
    if (!part.isGuard || !post.standing) return []
    const { root, finalAt: deadline } = post.standing
    const facts = { task: say('guardTask'), ifSilent: say('guardSilent'), deadline, input: { root } }
    return [roundDuty(context, kinds.guard, facts)]
  }
  if (!isOrganiser) return []
  const ifSilent = say('nobodyPaid')
  if (post.status === 'failed') return [roundDuty(context, kinds.lapse, { task: say('lapseTask'), ifSilent })]
  if (post.status === 'final') return [roundDuty(context, kinds.post, { task: say('adoptTask'), ifSilent })]
  const task = part.isTeller ? say('tellerTask') : say('remindTellerTask', { account: { account: posting.teller } })
  return [roundDuty(context, kinds.teller, { task, ifSilent: say('postSilent'), deadline: post.deadline })]
}
