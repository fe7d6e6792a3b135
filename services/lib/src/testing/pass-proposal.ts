import { withChainErrors } from '@nexus/actions/reading'
import { hashReason } from '@nexus/actions/reasons'
import { type Sender, type SentCall, sendCalls } from '@nexus/actions/send-calls'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import type { CallInput } from '@nexus/governance/calls-file'
import { planConsent } from '@nexus/governance/rail/consent'
import type { RailProposalDescription } from '@nexus/governance/rail/describe'
import { inputError } from '@nexus/kit/errors'
import { type Address, type Client, decodeFunctionData } from 'viem'
import { executeRailProposal } from '../actions/execute-rail-proposal.ts'
import { getRail } from '../actions/get-rail.ts'
import { getRailProposal } from '../actions/get-rail-proposal.ts'
import { type ProposeToRailErrorCode, type ProposeToRailParameters, proposeToRail } from '../actions/propose-to-rail.ts'
import { queueRailProposal } from '../actions/queue-rail-proposal.ts'
import { voteOnRailProposal } from '../actions/vote-on-rail-proposal.ts'
import type { CheckedCalls } from '../checked-calls.ts'
import { connectSender } from '../write.ts'
import { actAs } from './accounts.ts'
import { advanceClock } from './clock.ts'
import { type PassDecisionErrorCode, passDecision, TEST_REASON } from './pass-decision.ts'

export interface PassProposalParameters extends Omit<ProposeToRailParameters, 'description'> {
  description?: string | undefined
  /** Instead of `calls` or `action`: a proposal that is open. Members who have voted keep their votes. */
  proposalId?: bigint | undefined
  /** The first one proposes. By default, all members who have votes. For a rail with a vote token, name its holders. */
  voters?: readonly Address[] | undefined
}

export interface PassProposalReturnType {
  /** The first of `proposalIds`. */
  proposalId: bigint
  /** Each removal and each disqualification is a proposal of its own. Anything else is one proposal. */
  proposalIds: bigint[]
  /** The executions, with their events. */
  transactions: SentCall[]
}

export type PassProposalErrorCode = ProposeToRailErrorCode | PassDecisionErrorCode | 'no-such-proposal'

/**
 * Makes a proposal in a rail, has the members vote for it, moves the clock past each delay, and executes it. If it needs consent, the
 * seats give that, or else the account as the admin.
 * @throws NexusError with a `PassProposalErrorCode`
 * @example
 * await passProposal(client, { manifest, action: { kind: 'spend', to: holder, assets: 250_000_000n } })
 */
export async function passProposal<const Call extends CallInput>(
  client: Client,
  parameters: PassProposalParameters & CheckedCalls<Call>,
): Promise<PassProposalReturnType> {
  const sender = await connectSender(client, parameters)
  if ([parameters.calls, parameters.action, parameters.proposalId].filter(one => one !== undefined).length !== 1)
    throw inputError('usage', 'pass one of `calls`, `action` and `proposalId`')
  const { members } = await getRail(client, parameters)
  const voters = parameters.voters ?? members.filter(({ votes }) => votes > 0n).map(({ account }) => account)
  const { proposalId, proposalIds } =
    parameters.proposalId === undefined
      ? await propose(sender, parameters, voters)
      : { proposalId: parameters.proposalId, proposalIds: [parameters.proposalId] }
  const { manifest, rail } = parameters
  const subjects = proposalIds.map(id => ({ manifest, rail, proposalId: id, account: sender.account }))
  // The votes run side by side, so all are cast before the clock ends any of them.
  for (const subject of subjects) await vote(client, sender, subject, voters)
  const transactions: SentCall[] = []
  for (const subject of subjects) transactions.push(...(await execute(client, sender, subject)))
  return { proposalId, proposalIds, transactions }
}

type Subject = Pick<PassProposalParameters, 'manifest' | 'rail'> & Pick<Sender, 'account'> & { proposalId: bigint }

async function vote(client: Client, sender: Sender, subject: Subject, voters: readonly Address[]): Promise<void> {
  const read = () => getRailProposal(client, subject)
  await advanceClock(client, (await read()).votingStartsAt + 1)
  let proposal = await read()
  for (const voter of voters) {
    // A large majority ends the vote early.
    if (proposal.state !== 'active') break
    if (await hasVoted(sender, proposal, voter)) continue
    await actAs(sender, voter, account => voteOnRailProposal(client, { ...subject, account, support: 'for' }))
    proposal = await read()
  }
}

async function execute(client: Client, sender: Sender, subject: Subject): Promise<SentCall[]> {
  const read = () => getRailProposal(client, subject)
  const proposal = await read()
  if (proposal.state === 'active') await advanceClock(client, proposal.votingEndsAt + 1)
  if (proposal.state !== 'queued') await queueRailProposal(client, subject)
  const queued = await read()
  if (queued.needsConsent) await consent(sender, queued)
  if (queued.readyAt !== null) await advanceClock(client, queued.readyAt)
  return (await executeRailProposal(client, { ...subject, again: true })).transactions
}

async function propose(sender: Sender, parameters: PassProposalParameters, [proposer]: readonly Address[]) {
  if (!proposer) throw inputError('usage', 'nobody could propose: name accounts with votes in `voters`')
  const { client } = sender.network
  const { number, timestamp } = await withChainErrors(() => client.getBlock())
  // Votes count from the second after an admission.
  await advanceClock(client, Number(timestamp) + 1)
  // The same calls can be proposed again only with another description.
  const { description = `${TEST_REASON} after block ${number}` } = parameters
  return actAs(sender, proposer, account => proposeToRail(client, { again: true, ...parameters, account, description }))
}

const hasVoted = ({ network }: Sender, { rail, proposalId }: RailProposalDescription, voter: Address) =>
  withChainErrors(() =>
    network.client.readContract({
      address: rail.governor,
      abi: railGovernorAbi,
      functionName: 'hasVoted',
      args: [proposalId, voter],
    }),
  )

function consent(sender: Sender, proposal: RailProposalDescription): Promise<unknown> {
  const { client, manifest } = sender.network
  const call = planConsent(sender.network, proposal, { reasonHash: hashReason(TEST_REASON), withdraw: false })
  if (manifest.governance) return passDecision(client, { manifest, account: sender.account, calls: [call] })
  const { functionName, args = [] } = decodeFunctionData({ abi: railBookAbi, data: call.data })
  return sendCalls(sender, [{ label: 'consent', address: call.to, abi: railBookAbi, functionName, args }])
}
