import { forgetEarlier } from '@nexus/governance/agents/begin'
import { managerAbi, redeemArgs } from '@nexus/governance/agents/delegation'
import { manager } from '@nexus/governance/agents/enforcers'
import type { AgentLink } from '@nexus/governance/agents/link'
import { endRight } from '@nexus/governance/agents/rights'
import { Card } from '../ui/layout.tsx'
import { sentenceOf } from '../wallet/messages.ts'
import { Sending } from '../wallet/sending.tsx'
import { useAgentWords } from './words.ts'

interface StopProps {
  link: AgentLink
  isStopped: boolean
  /** Beside a request, the answer is the main action. */
  isMinor?: boolean
  changed: () => void
}

/** The owner signed this when the mandate began, so that any wallet can send it at once. */
export function Stop({ link: { mandate, end }, isStopped, isMinor = false, changed }: StopProps) {
  const { say } = useAgentWords()
  if (isStopped) return <p className="card next">{say('agent.stopped')}</p>
  const args = redeemArgs(endRight(mandate), end, [forgetEarlier])
  const sentence = sentenceOf('stopAgent')
  return (
    <Card title={say('agent.stop')}>
      <p>{say('agent.stop-text')}</p>
      <Sending
        name={`agent.stop.${mandate.content}`}
        plan={async () => [{ address: manager, abi: managerAbi, functionName: 'redeemDelegations', args, sentence }]}
        isMinor={isMinor}
        changed={changed}
        result={say('agent.stopped')}
      />
    </Card>
  )
}
