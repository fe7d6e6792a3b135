import type { RoundOnChain } from '@nexus/funding/chain/round'
import { Badge } from '../ui/badge.tsx'
import { Steps } from '../ui/steps.tsx'
import * as formats from '../words/formats.ts'
import { isEmpty } from './phase.ts'
import { useRoundWords } from './words.ts'

const TONES = {
  application: 'accent',
  waiting: 'neutral',
  contribution: 'good',
  review: 'accent',
  matching: 'accent',
  payout: 'neutral',
  lapsed: 'warm',
  empty: 'warm',
  cancelled: 'bad',
} as const

interface BadgeProps {
  round: Pick<RoundOnChain, 'phase' | 'terms' | 'timestamp' | 'hasLapsed'>
  hasNoProject?: boolean
}

export function PhaseBadge({ round, hasNoProject }: BadgeProps) {
  const isWaiting = round.phase === 'application' && round.timestamp >= round.terms.applyUntil
  const shown = round.hasLapsed ? 'lapsed' : hasNoProject ? 'empty' : isWaiting ? 'waiting' : round.phase
  return <Badge tone={TONES[shown]}>{useRoundWords().say(`phase.${shown}`)}</Badge>
}

/** The dates of a cancelled or empty round mean nothing, so it has no steps. */
export function Phases({ round, isPaid }: { round: RoundOnChain; isPaid: boolean }) {
  const { terms, timestamp: now, status, projects } = round
  const { say, locale } = useRoundWords()
  if (status === 'cancelled' || isEmpty(round)) return null
  const day = (seconds: number) => formats.day(locale, seconds)
  function step(name: 'apply' | 'give' | 'check' | 'pay', from: number, until: number, always?: string | false) {
    const state = now >= until ? 'done' : now >= from ? 'current' : 'upcoming'
    const time = {
      upcoming: () => say('step.from', { day: day(from) }),
      current: () => say('time.left', { time: formats.duration(locale, until - now) }),
      done: () => say('step.ended', { day: day(until) }),
    }[state]
    return { title: say(`step.${name}`), time: always || time(), state } as const
  }
  const { applyUntil, contributeFrom, contributeUntil, reviewUntil, milestoneBps } = terms
  const accepted = projects.filter(project => project.status === 'accepted').length
  return (
    <Steps
      steps={[
        step('apply', 0, applyUntil, now >= applyUntil && say('step.accepted', { count: accepted })),
        step('give', contributeFrom, contributeUntil),
        step('check', contributeUntil, reviewUntil),
        step('pay', reviewUntil, isPaid ? now : Infinity, say('step.milestones', { count: milestoneBps.length })),
      ]}
    />
  )
}
