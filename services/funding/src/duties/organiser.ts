/** The steps after a round has closed. Anyone can take them; they wait for its reviewer and its funders. */

import type { Duty } from '@nexus/actions/duty'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { matchPostsAbi } from '@nexus/chain/abi/MatchPosts'
import { say } from '../actions/messages.ts'
import { roundsOn } from '../chain/network.ts'
import { canRefundFunders, isPosted } from '../chain/terms.ts'
import { kinds, type RoundContext, roundAt, roundDuty } from './kinds.ts'

async function findMatching(context: RoundContext): Promise<Duty[]> {
  const { chain, part, terms, now } = context
  const ifSilent = say('nobodyPaid')
  if (terms.posting) return [] // see posts.ts
  if (!isPosted(terms.variant))
    return [roundDuty(context, kinds.tally, { task: say('tallyTask'), ifSilent, input: { batch: '' } })]
  const results = { address: terms.results, abi: matchPostsAbi, args: [part.address] } as const
  const [hasFailed, postBy] = await Promise.all([
    chain.client.readContract({ ...results, functionName: 'hasFailed' }),
    chain.client.readContract({ ...results, functionName: 'postBy' }).then(Number),
  ])
  if (hasFailed) return [roundDuty(context, kinds.lapse, { task: say('lapseTask'), ifSilent })]
  const facts = now < postBy ? { ifSilent: say('postSilent'), deadline: postBy } : { ifSilent }
  return [roundDuty(context, kinds.post, { task: say('postTask'), ...facts })]
}

async function findLeftover(context: RoundContext): Promise<Duty[]> {
  const [, , assets] = await context.chain.client.readContract({ ...roundAt(context), functionName: 'result' })
  return assets > 0n
    ? [roundDuty(context, kinds.leftover, { task: say('leftoverTask'), ifSilent: say('moneyWaits') })]
    : []
}

export async function findOrganiserDuties(context: RoundContext): Promise<Duty[]> {
  const { part, terms, status, now } = context
  if (!part.isReviewer && !part.isFunder) return []
  if (status === 'matched') return findLeftover(context)
  const hasProjects = part.applicants.some(({ projectId }) => projectId !== null)
  if (status !== 'open' || now < terms.reviewUntil) return []
  // The funders' refund cancels a round without projects, unless it is of an earlier release.
  return hasProjects || !(await canRefundFunders(roundsOn(context.chain))) ? findMatching(context) : []
}

async function isRefundDue(context: RoundContext): Promise<boolean> {
  const { chain, account, part, terms, status, now } = context
  if (status === 'open') {
    const isUnstarted = now >= terms.contributeFrom && part.applicants.every(({ projectId }) => projectId === null)
    return isUnstarted && canRefundFunders(roundsOn(chain))
  }
  const functionName = status === 'cancelled' ? 'fundedBy' : 'refundablePool'
  // A matched round of the first release has no such function, and refunds nothing.
  const due = await unlessRefused(() =>
    chain.client.readContract({ ...roundAt(context), functionName, args: [account] }),
  )
  return 'value' in due && due.value > 0n
}

export async function findFunderDuties(context: RoundContext): Promise<Duty[]> {
  if (!context.part.isFunder || !(await isRefundDue(context))) return []
  const facts = { task: say('refundPoolTask'), ifSilent: say('moneyWaits'), input: { funder: context.account } }
  return [roundDuty(context, kinds.refundPool, facts)]
}
