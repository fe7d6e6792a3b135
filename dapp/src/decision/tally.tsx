import type { StateName } from '@nexus/governance/decision'
import { canBeVetoed, type DecisionView } from '@nexus/governance/decisions'
import type { ProposalState } from '@nexus/governance/rail/proposal'
import { useRailWords } from '../rail/words.ts'
import { Badge } from '../ui/badge.tsx'
import { Bar } from '../ui/bar.tsx'
import * as formats from '../words/formats.ts'
import './decision.css'

export const CHOICE_TONES = { yes: 'good', no: 'warm', veto: 'bad', abstain: 'neutral', recuse: 'neutral' } as const

const STATES = {
  none: ['expired', 'neutral'],
  pending: ['pending', 'neutral'],
  open: ['open', 'accent'],
  active: ['open', 'accent'],
  passed: ['passed', 'warm'],
  succeeded: ['passed', 'warm'],
  queued: ['passed', 'warm'],
  ready: ['ready', 'warm'],
  executed: ['executed', 'good'],
  killed: ['killed', 'bad'],
  defeated: ['defeated', 'bad'],
  canceled: ['canceled', 'neutral'],
  expired: ['expired', 'neutral'],
} as const

/** The state of a decision, or of a rail's proposal. */
export function StateBadge({ state }: { state: StateName | ProposalState }) {
  const { say } = useRailWords()
  const [text, tone] = STATES[state]
  return <Badge tone={tone}>{say(`state.${text}`)}</Badge>
}

interface TallyProps {
  decision: Pick<DecisionView, 'tally' | 'rule'>
  seatCount: number
}

/** Yes votes and vetoes, each against its threshold. Other answers stay out of the bars, because they reach neither. */
export function Tally({ decision: { tally, rule }, seatCount }: TallyProps) {
  const { say, locale } = useRailWords()
  function bar(choice: 'yes' | 'veto', threshold: number) {
    const value = tally[choice].length
    const label = `${say(`vote.${choice}`)}: ${formats.number(locale, `${value}`)}`
    const mark = { value: threshold, label: say(`tally.${choice}`, { count: threshold }) }
    return (
      <Bar
        label={`${label}. ${mark.label}`}
        segments={[{ value, label, tone: CHOICE_TONES[choice] }]}
        max={seatCount}
        mark={mark}
      />
    )
  }
  return (
    <div className="tally">
      {bar('yes', rule.yes)}
      {canBeVetoed(rule) && bar('veto', rule.vetoes)}
    </div>
  )
}
