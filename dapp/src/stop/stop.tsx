import { toAdminCall } from '@nexus/governance/brake'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { decisionIn, proposeCalls } from '../decision/propose.ts'
import { useRailWords } from '../rail/words.ts'
import type { Typed } from '../ui/form.tsx'
import { Choices, Field } from '../ui/form.tsx'
import { Action } from '../wallet/action.tsx'
import { type Call, dataOf, isAccepted } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { type Part, pausableAbi } from './read.ts'

const HOUR = 3_600
const HOURS = [24, 48, 72] as const

interface StopProps {
  part: Part
  changed: () => void
}

/** A guardian stops a part at once; an institution proposes it to the others, and votes yes. */
export function Stop({ part, changed }: StopProps) {
  const words = useRailWords()
  const { say, locale } = words
  const suite = useSuite()

  async function plan(account: Address, typed: Typed): Promise<Call[]> {
    const pause = {
      address: part.address,
      abi: pausableAbi,
      functionName: 'pause',
      args: [Number(typed('hours')) * HOUR],
    }
    const wanted = [{ to: pause.address, value: 0n, data: dataOf(pause) }]
    if (part.name === 'pools' || part.name === 'facilities') {
      const withReason = await toAdminCall(suite, wanted, typed('reason'))
      if (await isAccepted(suite, account, withReason)) return [withReason]
    }
    if (await isAccepted(suite, account, pause)) return [pause]
    const calls = await proposeCalls(suite, account, wanted, typed('reason'), words)
    if (!calls) throw new Impossible(say('stop.nobody'))
    return calls
  }
  return (
    <Action
      button={say('stop.open')}
      title={say(`stop.${part.name}`)}
      text={say('stop.steps')}
      name={`stop.${part.address}`}
      plan={plan}
      changed={changed}
      result={logs => <Result decisionId={decisionIn(logs)} />}
    >
      <Choices
        label={say('stop.hours')}
        name="hours"
        options={HOURS}
        textOf={hours => formats.hours(locale, hours)}
        value={HOURS[0]}
      />
      <Field label={say('stop.reason')} name="reason" required rows={3} />
    </Action>
  )
}

function Result({ decisionId }: { decisionId: string | undefined }) {
  const { say } = useRailWords()
  if (!decisionId) return <p>{say('stop.done')}</p>
  return (
    <p>
      {say('stop.proposed')} <a href={`#/decision/${decisionId}`}>{say('stop.decision')}</a>
    </p>
  )
}
