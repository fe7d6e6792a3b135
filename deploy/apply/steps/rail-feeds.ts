/** Operators measure the signals that rails publish. A rail's request can add a feed, and never removes one: sold covers may read it. */
import { listPeriods, nameRailFeed, railFeedSchema } from '@nexus/evidence/scope/repeats'
import { feedIdOf } from '@nexus/kit/feed'
import { leastQuorum } from '@nexus/kit/report'
import { formatUtcSeconds } from '@nexus/kit/time'
import { isRetired, writesSite } from '../feeds/generation.ts'
import { names, toJson } from '../folder.ts'
import { readRequests } from '../rails.ts'
import { type Item, planFile, type Step, warning } from '../step.ts'

export const planRailFeeds: Step = async world => {
  const { file, fileName, folder, own, now } = world
  if (isRetired(world)) return []
  const feeds = { ...folder.lock.railFeeds }
  const items: Item[] = []
  for (const request of readRequests(file, fileName))
    for (const { feed, period, dueAfterDays } of request.feeds) {
      const name = nameRailFeed(feed)
      if (Object.hasOwn(feeds, name)) continue
      const [present] = listPeriods({ period, firstDay: '1970-01-01' }, now, now)
      const repeat = { period, firstDay: formatUtcSeconds(present?.from ?? now).slice(0, 10), dueAfterDays, feed }
      feeds[name] = repeat
      items.push({
        kind: 'change',
        text: `let operators measure the feed ${feedIdOf(feed)} of ${request.name}, for each ${period} from ${repeat.firstDay}`,
        run() {
          folder.lock.railFeeds = { ...folder.lock.railFeeds, [name]: repeat }
          return folder.saveLock()
        },
      })
    }
  const needed = leastQuorum(file.operators.length) - own.length
  for (const [name, repeat] of Object.entries(feeds)) {
    const place = `${names.published}/feeds/${name}.json`
    if (writesSite(world))
      items.push(...planFile(folder, `${names.site}/${place}`, toJson(railFeedSchema.parse(repeat))))
    if (needed > 0)
      items.push(
        warning(
          `a rail's feed is measured only while ${needed} of your partners agree. Each allows its source, saves ${file.site.url}/${place}, and runs once: nexus operator allow --repeat ${name}.json`,
        ),
      )
  }
  return items
}
