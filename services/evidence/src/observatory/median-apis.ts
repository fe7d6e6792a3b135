/** Tells the operator of an API that a median feed goes on without. One more failure would stop the feed. */
import type { Hex } from '@nexus/kit/canonical'
import type { IndexResult } from '@nexus/kit/observation'
import { createAlarmGroup } from '@nexus/runtime/alarms/group'
import { isMedianResult } from '../packs/median.ts'
import type { Job } from './config.ts'

/** @returns a function that takes each measured period. The newest one of a feed decides its alarm */
export function watchMedianApis(): (job: Job, result: IndexResult) => void {
  const setFailing = createAlarmGroup('feed-api-failing')
  const newest = new Map<Hex, { to: number; message: string | null }>()
  return ({ name, feedId, window: { to }, repeats }, result) => {
    if (!repeats || !isMedianResult(result) || result.index.scaled === null) return
    if (to < (newest.get(feedId)?.to ?? 0)) return
    const position = result.apis.findIndex(({ scaled }) => scaled === null)
    const problem = result.apis[position]?.isRead ? 'has no value for the period' : 'is down, or cannot be read'
    const message = position < 0 ? null : `${name} rests on two APIs: that of address ${position + 1} ${problem}`
    newest.set(feedId, { to, message })
    setFailing([...newest].flatMap(([subject, { message }]) => (message === null ? [] : { subject, message })))
  }
}
