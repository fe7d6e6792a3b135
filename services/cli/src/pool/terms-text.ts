/** Words for the terms of pools: sellers, premium shares, subsidies, baskets and windows. */

import { type Asset, amountText } from '@nexus/actions/asset'
import type { Combine, Windows } from '@nexus/cover/onchain/pools/basket'
import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import type { Subsidy } from '@nexus/cover/onchain/pools/ledger'
import type { PremiumShare } from '@nexus/cover/onchain/pools/pool-terms'
import type { Suspension } from '@nexus/cover/onchain/pools/sale'
import { RULES } from '@nexus/cover/sale/findings'
import { durationText } from '@nexus/kit/time'
import { isCumulative } from '@nexus/runtime/pools/windows'
import type { Row } from '../shared/output.ts'

export const NO_SELLER = "none: nobody has consented to sell, so nobody's bond backs these covers"

export const sellerText = ({ seller, isManagerSeller }: PoolDescription): string =>
  seller ? `${seller}${isManagerSeller ? ', who alone buys its covers' : ''}` : NO_SELLER

export const PAYS_DURING_DISPUTE =
  'disputed evidence can pay before the ruling. Holders keep that money, so depositors may bear a false payout'

export const BOND_LIMIT_ZERO =
  "the operators' bonds limit this pool, and they are 0 now. It sells nothing and earns nothing until a bonded committee signs; deposits stay locked"

export const bondLimitRows = ({ isBondLimitZero, state }: PoolDescription): Row[] =>
  isBondLimitZero && state !== 'ended' ? [['WARNING', BOND_LIMIT_ZERO]] : []

/** By kind: a stranger's pool can name thousands of accounts. */
export function sharesText(shares: readonly PremiumShare[]): string {
  const kinds = [...Map.groupBy(shares, ({ kind }) => kind)].map(([kind, same]) => {
    const bps = same.reduce((sum, share) => sum + share.bps, 0)
    return `${bps / 100} % ${kind} (${same.length === 1 ? same[0]?.account : `${same.length} accounts`})`
  })
  return `${kinds.join(', ')}; depositors earn the rest of the premium`
}

/** The terms that can lower what depositors get. */
export const depositorRows = (pool: Pick<PoolDescription, 'paysDuringDispute' | 'shares'>): Row[] => [
  ...(pool.paysDuringDispute ? [['disputes', PAYS_DURING_DISPUTE] as const] : []),
  ...(pool.shares.length > 0 ? [['premium shares', sharesText(pool.shares)] as const] : []),
]

export const SUSPENSIONS: Readonly<Record<Suspension, string>> = {
  'no-consent': 'the seller has not accepted the pool',
  delisted: 'the registry has delisted its template',
  'no-committee': 'no committee of operators could measure it',
  'no-seller': 'its sponsor has not named a seller',
  paused: 'deposits and sales of all pools are paused',
  'sales-ended': 'deposits and sales of all pools have ended permanently',
  'pack-suspended': RULES['pack-suspended'].summary,
  recalled: RULES.recalled.summary,
  'author-unpaid': RULES['author-unpaid'].summary,
  'member-absent': RULES['member-absent'].summary,
  'before-notice': RULES['before-notice'].summary,
}

export const subsidyText = ({ sponsor, bps, seller, budgetAssets }: Subsidy, asset: Asset): string =>
  `${sponsor} pays ${bps / 100} % of the premium, and has ${amountText(budgetAssets, asset)} left; ${seller ? `only ${seller} can buy` : 'no seller is named yet'}`

export const combineText = (combine: Combine, parts: number): string =>
  `pays the ${combine} of its ${parts === 1 ? 'one part' : `${parts} parts`}, and at most the sum insured`

export function windowsText(windows: Windows | null): string {
  if (!windows) return 'the highest reading counts'
  const step = durationText(windows.stepSeconds)
  return isCumulative(windows)
    ? `the highest reading counts, of those from the start of the period, in steps of ${step}`
    : `the highest reading counts, of windows of ${durationText(windows.lengthSeconds)} that start every ${step}`
}
