import { type Manifest, writeManifest } from '@nexus/chain/manifest'
import type { DeploymentParameters } from '@nexus/deploy/deploy'
import { DAY } from '@nexus/kit/time'
import { deployLocal } from '@nexus/practice/local/deployment'
import type { RunLayout } from '@nexus/practice/local/layout'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { seconds } from '@nexus/practice/local/scenario'
import { localSeasons, releasedLocalModule } from './modules.ts'

export { CHALLENGE_SECONDS } from '@nexus/practice/local/deployment'

/** The pool for policies. */
export const POOL = 'local'
/** The pool with seasons. */
export const SEASON_POOL = 'season'
/** Backs covers of the cover book, at any time. */
export const COVER_POOL = 'covers'

/** Longer than evidence of these feeds lags behind its window, and the challenge after it. */
const REPORTING_LAG_SECONDS = 28 * DAY

/** A local chain that also has the pools of earlier versions: policies and covers in them are still paid, so this is tested. */
export async function deployReleased(
  rpcUrl: string,
  rpc: LocalRpc,
  layout: RunLayout,
  more: DeploymentParameters = {},
): Promise<Manifest> {
  const { timestamp } = await rpc.client.getBlock()
  const local = {
    reportingLagSeconds: REPORTING_LAG_SECONDS,
    // before the earthquakes of the example, unless the chain is past them
    seasons: localSeasons(Math.max(seconds('2018-01-08'), Number(timestamp) + 30 * DAY)),
    ...more['Local'],
  }
  const parameters = { ...more, Local: local }
  const { contract, manifest } = await deployLocal(releasedLocalModule, rpcUrl, rpc, layout, parameters)
  const complete: Manifest = {
    ...manifest,
    pools: {
      [POOL]: contract('RiskPool'),
      [SEASON_POOL]: contract('SeasonPool'),
      [COVER_POOL]: contract('CoverPool'),
    },
    seasonPools: { [SEASON_POOL]: { juniorShares: contract('JuniorShares'), idleCapital: contract('IdleCapital') } },
  }
  writeManifest(layout.manifest, complete)
  return complete
}
