import { encodeCall } from '@nexus/governance/call'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { planObjection } from '@nexus/governance/rail/calls'
import { planObjecting } from '@nexus/governance/rail/declared/proposal-steps'
import { getRailProposal } from '@nexus/lib/actions/get-rail-proposal'
import { toAccount } from 'viem/accounts'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { flag } from '../shared/fields.ts'
import { type CommandNetwork, openNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { transact, type WriteOptions, writeOptions } from '../shared/transact.ts'
import { exportOptions } from '../shared/unsigned.ts'
import { type Deps, type Plan, simulate } from '../shared/write.ts'
import {
  byMember,
  hinted,
  PROPOSAL_ID,
  proposalField,
  type RailOptions,
  railOptions,
  readProposalReference,
} from './options.ts'
import { describedDocument, proposalText, rawCalls } from './text.ts'

export const objectCommand = action({
  description:
    'Object to a queued proposal that replaces the guardian of the rail. It then needs the consent of the seats (or of the admin, where there are none). Only the guardian can do this.',
  example: `${PROPOSAL_ID} ${sending}`,
  args: { proposal: proposalField },
  options: {
    ...railOptions,
    asCalls: flag('Send nothing; print the calls as JSON for `nexus nvm open --calls`. Needs no key'),
    ...exportOptions,
    ...writeOptions,
  },
  run: input => object(input.proposal, input),
})

/** Sends the guardian's objection, or prints it as calls for the NVM if that is the guardian. */
export async function object(text: string, options: WriteOptions & RailOptions & { asCalls?: true }): Promise<void> {
  async function read(network: CommandNetwork) {
    const reference = await readProposalReference(network, options.rail, text)
    return hinted(() => getRailProposal(network.client, reference))
  }
  async function plan(deps: Deps): Promise<Plan> {
    const proposal = await read(deps.network)
    return {
      calls: [await planObjecting(deps, proposal)],
      effects: { proposal: describedDocument(proposal) },
      text: `Object to this proposal\n${proposalText(proposal)}`,
    }
  }
  if (!options.asCalls) return transact(options, plan, byMember)
  const network = await openNetwork(options)
  const { call, guardian } = planObjection(await read(network))
  await asVerdict(() => simulate({ network, account: toAccount(guardian), abi: eventsAndErrorsAbi }, call))
  emit(false, null, () => JSON.stringify(rawCalls([encodeCall(call)]), null, 2))
}
