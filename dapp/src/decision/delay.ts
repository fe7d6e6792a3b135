import { delayOf } from '@nexus/governance/nvm/constraints'
import { DAY } from '@nexus/kit/time'
import { exactDuration } from '../words/exact-duration.ts'
import type { Decision } from './read.ts'

/** The times of a decision that has passed are the module's own. Before that, the delay follows from the votes so far. */
export const ownDelay = (decision: Decision): number =>
  decision.readyAt !== null && decision.quorumAt !== null ? decision.readyAt - decision.quorumAt : delayOf(decision)

/** '8 days 18 hours' */
export function delayText(locale: string, seconds: number): string {
  const rest = seconds % DAY
  const parts = [seconds - rest, rest].filter(part => part > 0).map(part => exactDuration(locale, part))
  return new Intl.ListFormat(locale, { type: 'unit', style: 'narrow' }).format(parts)
}
