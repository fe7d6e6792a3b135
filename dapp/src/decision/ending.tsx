/** How a decision or a proposal has ended. */
import type { DecodedCall } from '@nexus/governance/decode'
import { withCarried } from '@nexus/governance/effects/from-arguments'
import { useRailWords } from '../rail/words.ts'
import * as formats from '../words/formats.ts'
import type { DecidedStop } from './stops.ts'

const ENDS = ['executed', 'killed', 'defeated', 'canceled', 'expired'] as const
export type End = (typeof ENDS)[number]

/** @returns undefined while something can still happen */
export const endOf = (state: string): End | undefined => ENDS.find(end => end === state)

/** The heading of the calls, in the tense of their state. */
export function effectsTitle(end: End | undefined, isVoting: boolean) {
  if (end) return end === 'executed' ? 'decision.changed' : 'decision.not-changed'
  return isVoting ? 'decision.if-passes' : 'decision.effects'
}

const isAward = ({ contract, function: signature }: DecodedCall) =>
  contract === 'CommonsFund' && /^(grant|stream|pledge)\(/.test(signature ?? '')

interface EndingProps {
  end: End | undefined
  /** Undefined if the history cannot be read. */
  executedAt: number | undefined
  calls: readonly DecodedCall[]
  /** What a decision has stopped. */
  stops?: readonly DecidedStop[] | undefined
}

/** The first lines of a page that is over: what happened, and where to see what is still due. */
export function Ending({ end, executedAt, calls, stops = [] }: EndingProps) {
  const { say, locale } = useRailWords()
  if (!end) return null
  const done = executedAt ? say('end.executed', { time: formats.moment(locale, executedAt) }) : say('decision.executed')
  const stopTexts = stops.map(({ isInForce, until }) =>
    until === null
      ? `${say('stop.no-end')}.`
      : say(isInForce ? 'stop.is-until' : 'stop.was-until', { until: formats.moment(locale, until) }),
  )
  const happened =
    end === 'executed' ? [done, ...new Set(stopTexts)].join(' ') : `${say(`state.${end}`)}. ${say('end.nothing')}`
  return (
    <p key={happened} className="lead ending">
      <strong>{happened}</strong>{' '}
      {end === 'executed' && calls.flatMap(withCarried).some(isAward) && (
        <a href="#/decisions/commons">{say('end.award')}</a>
      )}
    </p>
  )
}
