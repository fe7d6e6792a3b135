/** The calls by which members propose, vote and execute, and by which a guardian objects. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { type Address, type Hex, zeroAddress } from 'viem'
import type { Call } from '../call.ts'
import { type GovernedNetwork, railsOf } from '../contracts.ts'
import type { CallEffects } from '../effects/effect.ts'
import { readMoney, type Transfer } from '../money.ts'
import { withSignatures } from '../outside-calls/reading.ts'
import { withRailTable } from '../treasury/rail.ts'
import { warnOfCompeting } from './competing.ts'
import type { RailProposalDescription } from './describe.ts'
import { declaration, type Effects } from './effects.ts'
import { canVoidBeStalled } from './lone-void.ts'
import { actionArgs, type Content, citation, claimedBy, type ProposalFile, proposalIdOf } from './proposal.ts'
import { readProposalEffects } from './proposal-effects.ts'
import { type Rail, readContent } from './read.ts'

const governorCall = (governor: Address, functionName: string, args: readonly unknown[]): PlannedCall => ({
  label: functionName,
  address: governor,
  abi: railGovernorAbi,
  functionName,
  args,
})

export interface ProposalDraft {
  calls: readonly Call[]
  description: string
  aepIds: readonly Hex[]
  effects: Effects | null
}

export interface ProposalPlan {
  calls: [PlannedCall]
  proposalId: bigint
  railId: bigint
  /** The proposal as it goes on chain. */
  proposal: ProposalFile
  /** Its decoded calls, whether it needs the NVM, and the evidence that it cites. */
  content: Awaited<ReturnType<typeof readContent>>
  money: Transfer[]
  effects: CallEffects
}

/**
 * Puts the citation first, the declared effects last, and the proposer into the description.
 * @param proposer the zero address for a dry run without a key; the proposal then has another ID than the real one
 * @throws NexusError `no-description`, and `bad-calls` for a void that does not stand alone
 */
export async function planProposal(
  network: GovernedNetwork,
  rail: Rail,
  proposer: Address,
  { calls, description, aepIds, effects }: ProposalDraft,
): Promise<ProposalPlan> {
  if (description.trim() === '')
    throw refusal('no-description', 'the description is empty', {}, [
      byInput('give the reason for the proposal with', 'description'),
    ])
  const { evidenceGuard, effectsGuard } = railsOf(network.manifest)
  const text = withSignatures(description, calls)
  const proposal: Content = {
    calls: [
      ...(aepIds.length ? [citation(evidenceGuard, aepIds)] : []),
      ...calls,
      ...(effects ? [declaration(effectsGuard, effects)] : []),
    ],
    description: proposer === zeroAddress ? text : claimedBy(proposer, text),
  }
  if (canVoidBeStalled(proposal.calls))
    throw inputError(
      'bad-calls',
      'the teller could stall this void until its post is final: propose the void alone, without cited evidence, declared effects or other calls',
    )
  const [targets, values, payloads] = actionArgs(proposal)
  const content = await readContent(network, rail, proposal)
  const proposalId = proposalIdOf(proposal)
  const money = await readMoney(network, content.calls)
  const own = { proposalId, calls: content.calls }
  const simulated = await readProposalEffects(network, rail, { calls: content.calls, money }, null)
  return {
    calls: [governorCall(rail.governor, 'propose', [targets, values, payloads, proposal.description])],
    proposalId,
    railId: rail.id,
    proposal: { chainId: network.manifest.chainId, governor: rail.governor, proposalId, ...proposal },
    content,
    money,
    effects: await warnOfCompeting(network, rail, own, await withRailTable(network, rail, own, simulated)),
  }
}

/** As in GovernorCountingSimple. */
export const supports = { against: 0, for: 1, abstain: 2 } as const
export type Support = keyof typeof supports

/** @throws NexusError `bad-choice` */
export function supportNumber(support: Support): number {
  if (Object.hasOwn(supports, support)) return supports[support]
  throw inputError('bad-choice', `unknown vote "${support}"; use one of: ${Object.keys(supports).join(', ')}`)
}

/** @throws NexusError `bad-choice` */
export function voteCall(
  { proposalId, rail }: RailProposalDescription,
  support: Support,
  reason?: string,
): PlannedCall {
  return reason === undefined
    ? governorCall(rail.governor, 'castVote', [proposalId, supportNumber(support)])
    : governorCall(rail.governor, 'castVoteWithReason', [proposalId, supportNumber(support), reason])
}

/** Reads the votes that an account had when voting started. It reverts before that time. */
export const readVotingPower = (
  { client }: GovernedNetwork,
  { rail, votingStartsAt }: RailProposalDescription,
  account: Address,
): Promise<bigint> =>
  client.readContract({
    address: rail.governor,
    abi: railGovernorAbi,
    functionName: 'getVotes',
    args: [account, BigInt(votingStartsAt)],
  })

/** The governor stores only a hash, so each step repeats the content. */
export const stepCall = (
  { rail, calls, untrusted }: RailProposalDescription,
  step: 'queue' | 'execute' | 'cancel',
): PlannedCall => governorCall(rail.governor, step, actionArgs({ calls, description: untrusted.description }))

/** Builds the guardian's objection to its replacement. @throws NexusError `no-objection` */
export function planObjection({ proposalId, rail, replacement, operationId }: RailProposalDescription): {
  call: PlannedCall
  guardian: Address
} {
  if (!replacement)
    throw inputError(
      'no-objection',
      'there is nothing to object to: this proposal does not just replace a guardian, or the rail is an older one whose guardian is never replaced without the seats. A guardian can cancel other proposals with `nexus rail cancel`',
      { proposalId },
    )
  return {
    call: {
      label: 'object',
      address: rail.timelock,
      abi: railTimelockAbi,
      functionName: 'objectTo',
      args: [operationId],
    },
    guardian: replacement.guardian,
  }
}
