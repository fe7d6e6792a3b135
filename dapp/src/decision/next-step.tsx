import type { Prepared } from '@nexus/lib/write'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useRailWords } from '../rail/words.ts'
import { Action } from '../wallet/action.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { preparedCalls } from './prepared.ts'
import type { Proposal } from './proposal-read.ts'

interface NextStepProps {
  /** Of what is decided. */
  name: string
  step: 'queue' | 'execute' | 'cancel'
  prepare: (account: Address) => Promise<Prepared>
  changed: () => void
}

/** After a vote, anybody can move a decision on. */
function NextStep({ name, step, prepare, changed }: NextStepProps) {
  const { say } = useRailWords()
  const money = useMoneyWords()
  return (
    <Action
      button={say(`step.${step}`)}
      title={say(`step.${step}`)}
      isMain={step !== 'cancel'}
      text={say(step === 'cancel' ? 'step.cancel-text' : 'step.text')}
      name={`${step}.${name}`}
      plan={account => preparedCalls(prepare(account), money.say('send.not-accepted'))}
      changed={changed}
      result={say('step.done')}
    />
  )
}

/** The next step of a rail's proposal, and the button to stop it. */
export function ProposalSteps({ proposal, changed }: { proposal: Proposal; changed: () => void }) {
  const { base, manifest } = useSuite()
  const { proposalId, rail, steps } = proposal
  const prepare = (step: NextStepProps['step']) => async (account: Address) => {
    const { prepareRailStep } = await import('@nexus/lib/rail-step')
    return prepareRailStep(base, { manifest, account, rail: rail.id, proposalId }, step)
  }
  return steps
    .filter(step => step !== 'vote')
    .map(step => <NextStep key={step} name={`${proposalId}`} step={step} prepare={prepare(step)} changed={changed} />)
}
