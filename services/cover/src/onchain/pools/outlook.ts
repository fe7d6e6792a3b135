import type { Readable } from '@nexus/actions/reading'
import { findWorstReplay, type StatedReplay, type Underpricing } from '../../sale/check-price.ts'
import { type Backing, readBacking } from './backing.ts'
import type { OfferDescription } from './describe-offer.ts'
import type { PoolDescription } from './describe-pool.ts'
import { canListPools } from './listing.ts'
import { findUnderpriced, type PoolLosses, poolLosses } from './losses.ts'
import { readOpening } from './read.ts'
import { type LayerReturns, replayYears, soldOutPortfolio } from './returns.ts'
import {
  type CapitalReport,
  readCapitalReport,
  readSeasonReport,
  readSeasonSum,
  type SeasonReport,
  type SeasonSum,
} from './season-report.ts'

/** What an investor asks about a pool. `underpriced`, `replay`, `losses` and `layers` rest on the seller's figures. */
export interface PoolOutlook {
  underpriced: Underpricing[]
  /** The worst walk-forward test among its offers. */
  replay: StatedReplay | null
  losses: PoolLosses | null
  /** The past years of each layer, if the pool fills and sells out. */
  layers: LayerReturns[]
  /** Whether the seats have listed it, however late. Null on a network that lists no pools. */
  isListed: boolean | null
  /** Whether operators' bonds can repay what false evidence costs its covers. `getPool` always sets it. */
  backing?: Backing
  season: SeasonReport | null
  /** What depositors have collected, and what is left for them. Left out until the sales have ended. */
  capital?: CapitalReport
  /** How the deposits became what depositors get back. Left out until the season is over. */
  sum?: SeasonSum
}

export async function readOutlook(
  network: Readable,
  pool: PoolDescription,
  offers: readonly OfferDescription[],
): Promise<PoolOutlook> {
  const { terms } = await readOpening(network, pool.poolId)
  const whole = { pool, terms, offers }
  const [backing, season, capital] = await Promise.all([
    readBacking(network, pool, offers),
    readSeasonReport(network, whole),
    readCapitalReport(network, pool),
  ])
  const sum = await readSeasonSum(network, whole, season)
  return {
    underpriced: findUnderpriced(offers),
    replay: findWorstReplay(offers),
    losses: poolLosses(whole),
    layers: replayYears(soldOutPortfolio(whole, true)),
    isListed: canListPools(network.manifest) ? backing.listedAt !== null : null,
    backing,
    season,
    ...(capital && { capital }),
    ...(sum && { sum }),
  }
}
