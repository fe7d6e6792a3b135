import type { Rail } from '@nexus/governance/contracts'
import { planRecoveryStep, readRecovery } from '@nexus/governance/rail/recovery'
import { useSuite } from '../chain/suite.tsx'
import { useLive } from '../ui/live.tsx'
import { Action } from '../wallet/action.tsx'
import * as formats from '../words/formats.ts'
import { useRailWords } from './words.ts'

/** Tells members that silence drops them from the quorum, and lets them answer. */
export function Recovery({ rail }: { rail: Rail }) {
  const { say, locale } = useRailWords()
  const suite = useSuite()
  const { data, again } = useLive(`recovery ${rail.id}`, network => readRecovery(network, rail))
  if (!data) return null
  const { state, deadline, recoveryId } = data
  if (state !== 'requested' && state !== 'running' && state !== 'completed') return null
  return (
    <div className="warning">
      <p>{say(`recovery.${state}`, { time: formats.moment(locale, deadline) })}</p>
      <Action
        name={`present.${recoveryId}`}
        button={say('recovery.answer')}
        text={say('recovery.text')}
        result={say('recovery.done')}
        plan={async () => [await planRecoveryStep(suite, rail, { kind: 'confirmPresence' })]}
        changed={again}
      />
    </div>
  )
}
