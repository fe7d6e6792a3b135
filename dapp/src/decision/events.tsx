import { shortId } from '@nexus/governance/decision'
import { type DecisionEvent, readTimeline } from '@nexus/governance/nvm/timeline'
import type { Hex } from 'viem'
import { useRailWords } from '../rail/words.ts'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { type ProgressStep, Steps } from '../ui/steps.tsx'
import * as formats from '../words/formats.ts'
import { useSeatName } from './seats.tsx'

interface EventsProps {
  max: number
  /** Of the decisions to link to. */
  titles: ReadonlyMap<Hex, string>
}

/** The last steps of all decisions. */
export function DecisionEvents({ max, titles }: EventsProps) {
  const { say, locale } = useRailWords()
  const seatName = useSeatName()
  const { data, pending } = useLive('timeline', suite => readTimeline(suite, max))
  function textOf({ kind, seat }: DecisionEvent): string {
    const who = seat ? seatName(seat.seatId, seat.owner) : ''
    if (kind === 'passed' || kind === 'executed' || kind === 'killed') return say(`state.${kind}`)
    return kind === 'opened' || kind === 'withdrawn'
      ? say(`event.${kind}`, { who })
      : `${who}: ${say(`choice.${kind}`)}`
  }
  const steps = data?.map(
    (event, n): ProgressStep => ({
      title: textOf(event),
      time: formats.moment(locale, event.at),
      detail: event.decisionId !== data[n - 1]?.decisionId && (
        <a className="source" href={`#/decision/${event.decisionId}`}>
          {titles.get(event.decisionId) ?? shortId(event.decisionId)}
        </a>
      ),
      state: ['no', 'veto', 'killed'].includes(event.kind) ? 'failed' : 'done',
    }),
  )
  return <Card title={say('event.title')}>{steps ? <Steps isVertical steps={steps} /> : pending}</Card>
}
