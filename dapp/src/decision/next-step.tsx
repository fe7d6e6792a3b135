import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { actionArgs } from '@nexus/governance/rail/proposal'
import { useSuite } from '../chain/suite.tsx'
import { useRailWords } from '../rail/words.ts'
import { Action } from '../wallet/action.tsx'
import type { Call } from '../wallet/send.ts'
import type { Proposal } from './proposal-read.ts'
import type { Decision } from './read.ts'

interface NextStepProps {
  /** Of what is decided. */
  name: string
  step: 'queue' | 'execute' | 'cancel'
  call: Call
  changed: () => void
}

/** After a vote, anybody can move a decision on. */
function NextStep({ name, step, call, changed }: NextStepProps) {
  const { say } = useRailWords()
  return (
    <Action
      button={say(`step.${step}`)}
      title={say(`step.${step}`)}
      isMain={step !== 'cancel'}
      text={say(step === 'cancel' ? 'step.cancel-text' : 'step.text')}
      name={`${step}.${name}`}
      plan={async () => [call]}
      changed={changed}
      result={say('step.done')}
    />
  )
}

export function ExecuteDecision({ decision, changed }: { decision: Decision; changed: () => void }) {
  const { manifest } = useSuite()
  const { id, proposal, contextHash } = decision
  const call = {
    ...{ address: manifest.governance?.nvm ?? '0x', abi: nexusValidationModuleAbi, functionName: 'execute' },
    args: [id, proposal.calls, contextHash],
  } as const
  return <NextStep name={id} step="execute" call={call} changed={changed} />
}

/** The next step of a rail's proposal, and the button to stop it. */
export function ProposalSteps({ proposal, changed }: { proposal: Proposal; changed: () => void }) {
  const { state, rail, id } = proposal
  const steps = [
    ...(state === 'succeeded' ? (['queue'] as const) : []),
    ...(state === 'queued' && proposal.now >= proposal.eta ? (['execute'] as const) : []),
    ...(['pending', 'active', 'succeeded', 'queued'].includes(state) ? (['cancel'] as const) : []),
  ]
  const args = actionArgs({
    calls: proposal.calls.map(({ to, value, data }) => ({ to, value, data })),
    description: proposal.description,
  })
  return steps.map(step => (
    <NextStep
      key={step}
      name={`${id}`}
      step={step}
      call={{ address: rail.governor, abi: railGovernorAbi, functionName: step, args }}
      changed={changed}
    />
  ))
}
