/** What one proposal asks of a member, a delegate or the guardian. */

import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import type { Message } from '@nexus/kit/message'
import { isAddressEqual } from 'viem'
import { railsOf } from '../../contracts.ts'
import { accountsIn } from '../actions/members.ts'
import { expiryOf, type LoggedProposal } from '../activity.ts'
import { nameOf, numberOf } from '../declared/common.ts'
import { say } from '../messages.ts'
import { isVoter, type Part } from '../parts.ts'
import { citedBy, isOpenState, operationIdOf, proposalStates, rationaleOf } from '../proposal.ts'
import { consentFor, evidenceOf, isGuardianReplacement, readGuardianReplacement } from '../read.ts'
import { outlookOf, readTurnout } from '../turnout.ts'
import { kinds } from './kinds.ts'
import { readSubject } from './subject.ts'

const SILENCE = { 'no-quorum': 'silentNoQuorum', passes: 'silentPasses', fails: 'silentFails' } as const

/** @param stage makes it a new duty, of which the account is told again */
function dutyOf(
  { rail, created }: LoggedProposal,
  kind: DutyKind,
  facts: Pick<Duty, 'task' | 'ifSilent' | 'consequence' | 'deadline'>,
  stage = '',
): Duty {
  const { proposalId } = created
  return toDuty(kind, `${rail.id}:${proposalId}${stage && `:${stage}`}`, {
    ...facts,
    page: `#/proposal/${rail.id}/${proposalId}`,
    untrusted: rationaleOf(created),
    input: { ...numberOf(rail), ...('proposal' in kind.action.fields && { proposal: `${proposalId}` }) },
  })
}

/** What the account's silence does to the vote. Null if it has no vote to cast. */
async function readSilence({ chain, account }: DutyContext, proposal: LoggedProposal): Promise<Message | null> {
  const { rail, created, votingStartsAt } = proposal
  const governor = { address: rail.governor, abi: railGovernorAbi } as const
  const [hasVoted, votes, turnout] = await Promise.all([
    chain.client.readContract({ ...governor, functionName: 'hasVoted', args: [created.proposalId, account] }),
    chain.client.readContract({ ...governor, functionName: 'getVotes', args: [account, BigInt(votingStartsAt)] }),
    readTurnout(chain, rail, created.proposalId, votingStartsAt),
  ])
  return hasVoted || votes === 0n ? null : say(SILENCE[outlookOf(turnout)])
}

async function findVoting(context: DutyContext, part: Part, proposal: LoggedProposal, hasBegun: boolean) {
  const { rail, created, votingStartsAt, votingEndsAt: deadline } = proposal
  const named = nameOf(rail)
  const duties: Duty[] = []
  if (part.isMember && accountsIn(rail, created.calls, 'remove').some(one => isAddressEqual(one, context.account)))
    duties.push(
      dutyOf(proposal, kinds.removal, { task: say('removalTask', named), ifSilent: say('removalSilent'), deadline }),
    )
  if (hasBegun) {
    const ifSilent = await readSilence(context, proposal)
    const task = say('voteTask', named)
    if (ifSilent) duties.push(dutyOf(proposal, kinds.vote, { task, ifSilent, consequence: ifSilent, deadline }))
  } else if (isVoter(part)) {
    const task = say('readTask', { ...named, time: { at: votingStartsAt } })
    duties.push(dutyOf(proposal, kinds.read, { task, ifSilent: say('readSilent'), deadline: votingStartsAt }))
  }
  return duties
}

async function readConsent({ chain }: DutyContext, { rail, created }: LoggedProposal, readyAt: number) {
  const { client, manifest } = chain
  const timelock = { address: rail.timelock, abi: railTimelockAbi } as const
  const [consented, replacement, ...isHighImpact] = await Promise.all([
    client.readContract({
      address: railsOf(manifest).book,
      abi: railBookAbi,
      functionName: 'hasConsent',
      args: [rail.timelock, operationIdOf(created, rail.governor)],
    }),
    readGuardianReplacement(chain, rail, created, readyAt),
    ...created.calls.map(({ to, value, data }) =>
      client.readContract({ ...timelock, functionName: 'isHighImpact', args: [to, value, data] }),
    ),
  ])
  return { consented, replacement, track: isHighImpact.includes(true) ? 'rail and NVM' : 'rail alone' } as const
}

async function findQueued(context: DutyContext, part: Part, proposal: LoggedProposal, readyAt: number) {
  const { now } = context
  const named = nameOf(proposal.rail)
  const expiry = expiryOf(proposal)
  const consent = await readConsent(context, proposal, readyAt)
  const needsConsent = consentFor(consent, now).length > 0
  const aloneFrom = consent.track === 'rail and NVM' && !consent.consented ? consent.replacement?.aloneFrom : null
  const duties: Duty[] = []
  if (part.isGuardian && aloneFrom) {
    const deadline = now < aloneFrom ? aloneFrom : expiry
    duties.push(
      dutyOf(proposal, kinds.object, { task: say('objectTask', named), ifSilent: say('objectSilent'), deadline }),
    )
  }
  if (!isVoter(part)) return duties
  const facts = { ifSilent: say('expires'), deadline: expiry }
  const from = aloneFrom ?? readyAt
  const task = say(context.chain.manifest.governance ? 'consentTask' : 'adminConsentTask', named)
  if (needsConsent && !aloneFrom) return [...duties, dutyOf(proposal, kinds.wait, { ...facts, task }, 'consent')]
  if (now < from)
    return [
      ...duties,
      dutyOf(proposal, kinds.wait, { ...facts, task: say('waitTask', { ...named, time: { at: from } }) }),
    ]
  return [...duties, dutyOf(proposal, kinds.execute, { ...facts, task: say('executeTask', named) })]
}

/** The guardian is told when a proposal is made, and again when its delay begins. It can cancel until the execution. */
function findGuarding({ now }: DutyContext, { isGuardian }: Part, proposal: LoggedProposal): Duty[] {
  const { rail, created, readyAt, votingEndsAt } = proposal
  if (!isGuardian || isGuardianReplacement(rail, created)) return []
  const end = readyAt ?? votingEndsAt
  const deadline = now < end ? end : expiryOf(proposal)
  const facts = { task: say('guardTask', nameOf(rail)), ifSilent: say('guardSilent'), deadline }
  return [dutyOf(proposal, kinds.guard, facts, readyAt === null ? 'vote' : 'delay')]
}

async function findSteps(context: DutyContext, part: Part, proposal: LoggedProposal): Promise<Duty[]> {
  const { chain } = context
  const { rail, created, readyAt } = proposal
  const [index, cited] = await Promise.all([
    chain.client.readContract({
      address: rail.governor,
      abi: railGovernorAbi,
      functionName: 'state',
      args: [created.proposalId],
    }),
    evidenceOf(chain, citedBy(created.calls, railsOf(chain.manifest).evidenceGuard)),
  ])
  const state = proposalStates[index]
  if (!isOpenState(state) || cited.some(one => one.state === 'void')) return [] // it can never be executed
  const guarding = findGuarding(context, part, proposal)
  if (state === 'pending' || state === 'active')
    return [...guarding, ...(await findVoting(context, part, proposal, state === 'active'))]
  if (readyAt !== null) return [...guarding, ...(await findQueued(context, part, proposal, readyAt))]
  const facts = { task: say('queueTask', nameOf(rail)), ifSilent: say('expires'), deadline: expiryOf(proposal) }
  return isVoter(part) ? [...guarding, dutyOf(proposal, kinds.queue, facts)] : guarding
}

export async function findProposalDuties(context: DutyContext, part: Part, proposal: LoggedProposal): Promise<Duty[]> {
  const duties = await findSteps(context, part, proposal)
  if (duties.length === 0) return []
  const item = `the subject of proposal ${proposal.created.proposalId}`
  const act = await context.readItem(item, () => readSubject(context.chain, proposal))
  if (!act) return duties
  return duties.map(duty => ({
    ...duty,
    task: say('taskAbout', { task: duty.task, act }),
    ...(duty.kind === kinds.vote.name && { headline: say('voteOn', { ...nameOf(proposal.rail), act }) }),
  }))
}
