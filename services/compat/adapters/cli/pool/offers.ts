import type { Asset } from '@nexus/actions/asset'
import { requireWithinBonds } from '@nexus/cover/sale/check-bonds'
import { withPoolHints } from '../../../../cli/src/pool/hints.ts'
import type { Network } from '../../../../cli/src/shared/network.ts'

export { planBuy } from '../../../../cli/src/pool/buy.ts'
export { planOfferPool as planOffers } from '../../../../cli/src/pool/open.ts'
export { planCollect, planDeposit as planCapital } from '../../../../cli/src/pool/plans.ts'

export const requireBonds = (network: Network, asset: Asset, coverId: bigint, coverAssets: bigint): Promise<void> =>
  withPoolHints(() => requireWithinBonds(network, asset, coverId, coverAssets))
