import type { ScheduleConfig } from '@nexus/evidence/scope/config'
import { toSchedule } from '@nexus/evidence/scope/scope'
import { isExcluded } from '@nexus/evidence/scope/windows'
import { offersOnFeed } from './offers-on-feed.ts'

type Arguments = Parameters<typeof offersOnFeed>

/** The IDs of sold covers that would get no evidence if an operator signed only the windows of this schedule. */
export async function findExcludedCovers(
  client: Arguments[0],
  pools: Pick<Arguments[1], 'coverPools' | 'fromBlock'>,
  listed: ScheduleConfig,
) {
  const schedule = toSchedule(listed)
  const offers = await offersOnFeed(client, { ...pools, feedId: schedule.feedId })
  const excluded = offers.filter(one => one.soldAssets > 0n && isExcluded(schedule, one))
  return [...new Set(excluded.map(({ coverId }) => coverId))]
}
