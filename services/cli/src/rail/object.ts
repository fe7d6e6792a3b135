import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import { eventsAndErrorsAbi, railsOf } from '@nexus/governance/contracts'
import { type ProposalView, type Rail, readProposal } from '@nexus/governance/rail/read'
import { inputError } from '@nexus/kit/errors'
import { encodeFunctionData } from 'viem'
import { toAccount } from 'viem/accounts'
import { acting, type WriteOptions } from '../shared/act.ts'
import { type Network, openNetwork, reading } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { type PlannedCall, simulate } from '../shared/write.ts'
import { proposalIn, type RailOptions } from './options.ts'
import { proposalText, rawCalls } from './text.ts'

const { act } = acting({ abi: eventsAndErrorsAbi, requires: railsOf, verdict: asVerdict })

/** The guardian's objection to its replacement: by its own transaction, or as calls for the NVM if that is the guardian. */
export async function object(
  proposal: string,
  options: WriteOptions & RailOptions & { asCalls?: true },
): Promise<void> {
  if (!options.asCalls)
    return act(options, async deps => {
      const { call, view } = await objection(deps.network, options, proposal)
      await simulate(deps, call)
      return { calls: [call], effects: { proposal: view }, text: `Object to this proposal\n${proposalText(view)}` }
    })
  await asVerdict(async () => {
    const network = await openNetwork(options)
    const { call, guardian } = await objection(network, options, proposal)
    await simulate({ network, account: toAccount(guardian), abi: eventsAndErrorsAbi }, call)
    const { address, abi, functionName, args } = call
    const data = encodeFunctionData({ abi, functionName, args })
    emit(false, null, () => JSON.stringify(rawCalls([{ to: address, value: 0n, data }]), null, 2))
  })
}

async function objection(network: Network, options: RailOptions, proposal: string) {
  const { rail, created } = await proposalIn(network, options, proposal)
  const view = await reading(() => readProposal(network, rail, created))
  if (!view.replacement)
    throw inputError(
      'no-objection',
      'there is nothing to object to: this proposal does not just replace a guardian, or the rail is an older one whose guardian is never replaced without the NVM. A guardian can cancel other proposals with `nexus rail cancel`',
      { proposalId: view.id },
    )
  return { call: objectionCall(rail, view), guardian: view.replacement.guardian, view }
}

const objectionCall = ({ timelock }: Rail, { operationId }: ProposalView): PlannedCall => ({
  ...{ label: 'object', address: timelock, abi: railTimelockAbi, functionName: 'objectTo', args: [operationId] },
})
