import { encodeCall } from '@nexus/governance/call'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { planObjection } from '@nexus/governance/rail/calls'
import { object as declared } from '@nexus/governance/rail/declared/proposal-steps'
import { toAccount } from 'viem/accounts'
import { planAction } from '../shared/declared.ts'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { flag } from '../shared/fields.ts'
import { openNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { transact, type WriteOptions, writeOptions } from '../shared/transact.ts'
import { exportOptions } from '../shared/unsigned.ts'
import { type Deps, simulate } from '../shared/write.ts'
import { byMember, PROPOSAL_ID, proposalField, type RailOptions, railOptions } from './options.ts'
import { readProposal } from './steps.ts'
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
  actions: [declared],
  run: input => object(input.proposal, input),
})

/** Sends the guardian's objection, or prints it as calls for the NVM if that is the guardian. */
export async function object(text: string, options: WriteOptions & RailOptions & { asCalls?: true }): Promise<void> {
  const named = { ...options, proposal: text }
  async function plan(deps: Deps) {
    const { found, ...values } = await readProposal(deps.network, named)
    const show = () => ({
      effects: { proposal: describedDocument(found) },
      text: `Object to this proposal\n${proposalText(found)}`,
    })
    return planAction(deps, options, declared, { values, show })
  }
  if (!options.asCalls) return transact(options, plan, byMember)
  const network = await openNetwork(options)
  const { call, guardian } = planObjection((await readProposal(network, named)).found)
  await asVerdict(() => simulate({ network, account: toAccount(guardian), abi: eventsAndErrorsAbi }, call))
  emit(false, null, () => JSON.stringify(rawCalls([encodeCall(call)]), null, 2))
}
