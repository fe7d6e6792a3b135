import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { feedIdOf } from '@nexus/kit/feed'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { runLayout } from '@nexus/practice/local/layout'
import { coverPools } from '@nexus/practice/local/pools'
import { localRpc } from '@nexus/practice/local/rpc'
import { scenario } from '@nexus/practice/local/scenario'
import { type Suite, suite } from '@nexus/practice/local/suite'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import type { Release } from '../../../../releases/releases.ts'
import { layRunFolder } from '../../../../releases/run-folder.ts'
import { startLocalSuite } from '../../../../support/deployed-chain.ts'
import type { Cluster } from './cluster.ts'
import { catalogue } from './parts.ts'

export type Network = Pick<Cluster, 'chain' | 'rpc' | 'manifest' | 'clock' | 'layout' | 'stop'> & { actions: Suite }

/** Today's contracts without a committee, or the chain and the operators' folders that a release left. */
export async function startNetwork(release?: Release): Promise<Network> {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-village-'))
  const layout = runLayout(folder)
  if (release) await layRunFolder(release, folder)
  const chain = release ? await spawnLocalChain({ journal: layout.journal }) : (await startLocalSuite({ layout })).chain
  const [rpc, manifest] = [localRpc(chain.url), readManifest(layout.manifest)]
  const stop = async () => {
    await chain.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  return { chain, rpc, manifest, layout, actions: suite(rpc, manifest), clock: chainClock(rpc.request), stop }
}

const dateText = (seconds: number) => formatUtcSeconds(seconds).slice(0, 10)

/** Sells a cover on one day of a village's rain gauge, and moves the chain past that day. It pays 200,000 at 0 mm, falling to 0 at 60 mm. */
export async function sellVillageCover({ rpc, manifest, actions, clock }: Network) {
  const { dry } = scenario(catalogue).covers
  const feed = feedSpecFor({
    catalogue,
    model: 'rain-sum-extreme',
    params: { days: 1 },
    adapter: 'csv',
    dataset: 'village-rain',
    datasetVersion: 'one',
    options: {},
    uncertainty: dry.feed.uncertainty,
  })
  const feedId = feedIdOf(feed)
  const startsAt = (await clock.nowSeconds()) + DAY
  const from = (Math.ceil(startsAt / DAY) + 30) * DAY
  const cover = { ...dry, feed, feedId, from: dateText(from), to: dateText(from + DAY) }
  const pools = coverPools(rpc, manifest, actions)
  const pool = await pools.open([cover], startsAt)
  await pool.deposit('junior', accounts.underwriter, 2n * cover.coverAssets)
  await clock.moveTo(startsAt)
  const coverId = await pool.buy(cover, accounts.sponsor.address)
  await clock.moveTo(from + 2 * DAY)
  return {
    pools,
    coverId,
    feed,
    feedId,
    from,
    /** The gauge's file. @param rain of the cover's day; null if the file ends before it */
    table(rain: string | null): string {
      const days = rain === null ? ['0.0', '0.0'] : ['0.0', '0.0', rain, '0.0']
      return `date,rain\n${days.map((mm, n) => `${dateText(from + (n - 2) * DAY)},${mm}\n`).join('')}`
    },
  }
}
