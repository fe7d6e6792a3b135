import { executionCall } from '@nexus/governance/nvm/execute'
import { stepCall } from '@nexus/governance/rail/calls'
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
  const call = executionCall(useSuite(), decision)
  return <NextStep name={decision.id} step="execute" call={call} changed={changed} />
}

/** The next step of a rail's proposal, and the button to stop it. */
export function ProposalSteps({ proposal, changed }: { proposal: Proposal; changed: () => void }) {
  return proposal.steps
    .filter(step => step !== 'vote')
    .map(step => (
      <NextStep key={step} name={`${proposal.id}`} step={step} call={stepCall(proposal, step)} changed={changed} />
    ))
}
