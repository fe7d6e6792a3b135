import type { RoundOnChain } from '@nexus/funding/chain/round'
import * as formats from '../words/formats.ts'
import type { useRoundWords } from './words.ts'

/** Whether the time for donations has come, and no project takes part. */
export const isEmpty = ({ status, phase, projects }: RoundOnChain): boolean =>
  status === 'open' && phase !== 'application' && projects.every(project => project.status !== 'accepted')

/** The steps that are possible now, and until when. */
export function phaseText(
  { say, locale }: ReturnType<typeof useRoundWords>,
  { phase, terms, timestamp, hasLapsed }: Pick<RoundOnChain, 'phase' | 'terms' | 'timestamp' | 'hasLapsed'>,
): string {
  if (hasLapsed) return say('round.lapsed')
  const time = (seconds: number) => formats.moment(locale, seconds)
  switch (phase) {
    case 'application':
      return timestamp < terms.applyUntil
        ? say('round.applying', { until: time(terms.applyUntil), from: time(terms.contributeFrom) })
        : say('round.waiting', { from: time(terms.contributeFrom) })
    case 'contribution':
      return say('round.contribution', { until: time(terms.contributeUntil) })
    case 'review':
      return say('round.review', { until: time(terms.reviewUntil) })
    default:
      return say(`round.${phase}`)
  }
}
