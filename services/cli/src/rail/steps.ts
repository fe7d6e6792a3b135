/** The commands that vote on a proposal, and take it through its steps. */
import { findRailStep } from '@nexus/governance/done-steps'
import { planSignedVote, readBallotTypedData } from '@nexus/governance/rail/ballot'
import { cancel, execute, queue, vote } from '@nexus/governance/rail/declared/proposal-steps'
import { say } from '@nexus/governance/rail/messages'
import { votesText } from '@nexus/governance/rail/votes-text'
import { parseSignatures } from '@nexus/governance/signing/signature'
import { getRailProposal } from '@nexus/lib/actions/get-rail-proposal'
import { declaredCommand, planAction } from '../shared/declared.ts'
import { planIfDone } from '../shared/done-by-another.ts'
import { oneOf, optional, required } from '../shared/fields.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { rows, shortenHex } from '../shared/output.ts'
import { executeAgainOption } from '../shared/payees.ts'
import { withProjectNames } from '../shared/project-names.ts'
import { transaction } from '../shared/transaction.ts'
import { requireFrom, signatureOption } from '../shared/unsigned.ts'
import {
  byAnyone,
  byMember,
  PROPOSAL_ID,
  proposalField,
  type RailOptions,
  railOptions,
  readProposalReference,
} from './options.ts'
import { describedDocument, proposalText } from './text.ts'

/** The proposal that a command names, and the fields by which a declared action names it. */
export async function readProposal(network: CommandNetwork, input: RailOptions & { proposal: string }) {
  const reference = await readProposalReference(network, input.rail, input.proposal)
  const found = await withChainErrors(() => getRailProposal(network.client, reference))
  return { found, rail: `${found.rail.id}`, proposal: found.proposalId }
}

const SHOW = 'nexus rail show --proposal'

const voteCommand = transaction({
  description: 'Vote on a proposal, with the votes that your account had when the voting period started',
  example: `${PROPOSAL_ID} for --reason "The gauge has been down since May"`,
  args: {
    proposal: proposalField,
    support: required('support', 'Your vote', oneOf(['against', 'for', 'abstain'])),
  },
  options: { ...railOptions, reason: optional('text', 'Reason for the vote, published on chain'), ...signatureOption },
  ...byMember,
  actions: [vote],
  async plan(input, deps) {
    const { network } = deps
    const { support, reason } = input
    const signature = input.signature === undefined ? undefined : parseSignatures(input.signature)
    const voter = signature ? requireFrom(input) : deps.account.address
    const { found, ...named } = await readProposal(network, input)
    const { proposalId } = found
    const ballot = { governor: found.rail.governor, proposalId, voter, support, reason: reason ?? '' }
    const plan = await planAction(deps, input, vote, {
      values: { ...named, support, reason },
      context: { account: voter },
      async show({ votes }) {
        const none = votes === 0n ? ': this account had no votes when the voting period started' : ''
        const about = await withProjectNames(network, found.calls, shortenHex(proposalText(found), SHOW))
        return {
          skipsSimulation: true,
          readTypedData: () => withChainErrors(() => readBallotTypedData(network, ballot)),
          effects: { proposalId, support, votes, reason: reason ?? null, proposal: describedDocument(found) },
          text: `${about}\n${rows('Vote', [['you cast', `${votesText(found.rail, votes)} ${support}${none}`]])}`,
          after: async () => '',
        }
      },
    })
    if (!signature) return plan
    const relayed = await withChainErrors(() => planSignedVote(network, ballot, signature))
    return { ...plan, calls: [{ ...relayed, sentence: say('vote') }] }
  },
})

const TITLES = { queue: 'Queue', execute: 'Execute', cancel: 'Cancel' }

const stepCommand = (step: keyof typeof TITLES, description: string) =>
  declaredCommand({ queue, execute, cancel }[step], {
    description,
    example: PROPOSAL_ID,
    args: ['proposal'],
    inputs: { proposal: proposalField, ...railOptions, ...(step === 'execute' && executeAgainOption) },
    ...byAnyone,
    read: (input, { network }) => readProposal(network, input),
    show: ({ read: { found } }) => ({
      effects: { proposalId: found.proposalId, step, proposal: describedDocument(found) },
      text: `${shortenHex(proposalText(found), SHOW)}\n${rows(TITLES[step], [['proposal', `${found.proposalId}`]])}`,
      after: async () => '',
    }),
    async ifDone(input, deps) {
      if (step === 'cancel') return undefined
      const { found } = await readProposal(deps.network, input)
      const { proposalId, rail, state } = found
      if (state !== 'queued' && state !== 'executed') return undefined
      const effects = { proposalId, step, proposal: describedDocument(found) }
      return planIfDone(deps, () => findRailStep(deps.network, rail.governor, proposalId, step), effects)
    },
  })

export const stepCommands = {
  vote: voteCommand,
  queue: stepCommand(
    'queue',
    'Queue a proposal that won its vote, which starts the delay of the timelock. Anyone can do this.',
  ),
  execute: stepCommand('execute', 'Execute a queued proposal after its delay. Anyone can do this.'),
  cancel: stepCommand(
    'cancel',
    'Cancel a proposal. Its proposer can do this before voting begins, the guardian of the rail unless the proposal only replaces it, and anyone if evidence that it cites is void.',
  ),
}
