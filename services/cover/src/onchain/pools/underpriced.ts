import type { Readable } from '@nexus/actions/reading'
import { requireRiskAccepted } from '@nexus/actions/risk'
import { say } from '../holders/messages.ts'
import { describeOffers } from './describe-offer.ts'
import type { PoolDescription } from './describe-pool.ts'
import { findUnderpriced } from './losses.ts'

/**
 * Stops a deposit on which the investor can expect to lose. A donor's plan, whose covers are all free, is no investment.
 * @throws RiskRefusal `underpriced`
 */
export async function requireFairPrice(
  network: Readable,
  pool: PoolDescription,
  allowUnderpriced: boolean | undefined,
): Promise<void> {
  const offers = await describeOffers(network, pool)
  const underpriced = findUnderpriced(offers)
  const isPlan = pool.isManagerSeller && offers.every(({ premiumPpm }) => premiumPpm === 0)
  if (underpriced.length === 0 || isPlan) return
  const reason = say('underpriced', { count: underpriced.length, all: offers.length })
  requireRiskAccepted({ allowUnderpriced }, 'underpriced', reason, { poolId: pool.poolId, underpriced })
}
