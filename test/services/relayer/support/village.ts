import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { feedIdOf } from '@nexus/kit/feed'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { coverPools } from '@nexus/practice/local/pools'
import { scenario } from '@nexus/practice/local/scenario'
import type { Cluster } from './cluster.ts'
import { catalogue } from './parts.ts'

const dateText = (seconds: number) => formatUtcSeconds(seconds).slice(0, 10)

/** Sells a cover on one day of a village's rain gauge, and moves the chain past that day. It pays 200,000 at 0 mm, falling to 0 at 60 mm. */
export async function sellVillageCover({
  rpc,
  manifest,
  actions,
  clock,
}: Pick<Cluster, 'rpc' | 'manifest' | 'actions' | 'clock'>) {
  const feed = feedSpecFor({
    catalogue,
    model: 'rain-sum-extreme',
    params: { days: 1 },
    adapter: 'csv',
    dataset: 'village-rain',
    datasetVersion: 'one',
    options: {},
    uncertainty: null,
  })
  const feedId = feedIdOf(feed)
  const startsAt = (await clock.nowSeconds()) + DAY
  const from = (Math.ceil(startsAt / DAY) + 30) * DAY
  const cover = { ...scenario(catalogue).covers.dry, feed, feedId, from: dateText(from), to: dateText(from + DAY) }
  const pools = coverPools(rpc, manifest, actions)
  const pool = await pools.open([cover], startsAt)
  await pool.deposit('junior', accounts.underwriter, 2n * cover.coverAssets)
  await clock.moveTo(startsAt)
  const coverId = await pool.buy(cover, accounts.sponsor.address)
  await clock.moveTo(from + 2 * DAY)
  return {
    pools,
    coverId,
    feedId,
    from,
    /** The gauge's file. @param rain of the cover's day; null if the file ends before it */
    table(rain: string | null): string {
      const days = rain === null ? ['0.0', '0.0'] : ['0.0', '0.0', rain, '0.0']
      return `date,rain\n${days.map((mm, n) => `${dateText(from + (n - 2) * DAY)},${mm}\n`).join('')}`
    },
  }
}
