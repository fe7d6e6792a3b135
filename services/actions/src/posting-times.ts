/** TellerResults takes any times, and a round cannot lapse while its teller has time left. So the limit is kept here. */
import type { Posting } from '@nexus/chain/teller-results'
import { refusal } from '@nexus/kit/refusal'
import { DAY } from '@nexus/kit/time'
import { say } from './messages.ts'

/** The most days for the teller to post, and for the guard to void a post. */
export const MAX_POSTING_DAYS = 180

export type Times = Pick<Posting, 'postSeconds' | 'windowSeconds'>

/** @param times undefined if the round has no teller */
export const hasOverlongTimes = (times: Times | undefined): boolean =>
  times !== undefined && Math.max(times.postSeconds, times.windowSeconds) > MAX_POSTING_DAYS * DAY

/** @throws Refusal `overlong-round` */
export function requireLimitedTimes(times: Times | undefined): void {
  if (!times || !hasOverlongTimes(times)) return
  const { postSeconds, windowSeconds } = times
  const values = { post: { seconds: postSeconds }, window: { seconds: windowSeconds }, days: MAX_POSTING_DAYS }
  throw refusal('overlong-round', say('overlongRound', values), { postSeconds, windowSeconds })
}
