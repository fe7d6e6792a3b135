/** How a pool's season has turned out, from the chain alone. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { sumAssets, WAD } from '@nexus/kit/bigint'
import { readEvents } from '@nexus/runtime/events/read'
import type { PoolDescription } from './describe-pool.ts'
import { readCoverLedger } from './ledger.ts'
import { capitalIdsOf, coverPoolsOf } from './read.ts'
import { isSeasonOver } from './realised-return.ts'
import type { PoolWithOffers } from './returns.ts'
import { coverStatuses } from './settle.ts'
import { layersOf } from './shares.ts'

export interface SeasonReport {
  /** Covers that hold capital still. The loss ratio leaves them out. */
  openCovers: number
  /** Of closed covers, less refunds, and before the premium shares. */
  premiumAssets: bigint
  payoutAssets: bigint
  /** Payouts over premiums. Null without a premium. */
  lossRatioWad: bigint | null
  /** What each layer gets back over its deposits, less 1. Empty until sales have ended and every sold cover is closed. */
  returns: { layer: 'junior' | 'senior'; returnWad: bigint }[]
}

/** Null until a cover that was sold has closed. */
export async function readSeasonReport(
  { client, manifest }: Readable,
  { pool, terms, offers }: PoolWithOffers,
): Promise<SeasonReport | null> {
  const sold = offers.filter(offer => offer.sumInsuredAssets > 0n)
  const closed = sold.filter(offer => offer.status !== 'open')
  if (closed.length === 0) return null
  const pools = coverPoolsOf(manifest)
  let [premiumAssets, payoutAssets] = [0n, 0n]
  for (const offer of closed) {
    const cover = { status: coverStatuses.indexOf(offer.status) }
    // The description has only the holders' part of a refund.
    const ledger = offer.subsidy && (await readCoverLedger({ client, manifest }, offer.coverId, cover, pool.version))
    const toSponsor = ledger?.subsidy ? (ledger.subsidy.paidAssets * ledger.refundWad) / WAD : 0n
    premiumAssets += offer.premiumAssets - offer.refundAssets - toSponsor
    payoutAssets += offer.payoutAssets ?? 0n
  }
  const state = await withChainErrors(() =>
    client.readContract({ ...pools, functionName: 'poolOf', args: [BigInt(pool.poolId)] }),
  )
  const worth = layersOf({ ...state, juniorPremiumPercent: BigInt(terms.juniorPremiumPercent) })
  const openCovers = sold.length - closed.length
  const isOver = isSeasonOver(pool, offers)
  return {
    openCovers,
    premiumAssets,
    payoutAssets,
    lossRatioWad: premiumAssets === 0n ? null : (payoutAssets * WAD) / premiumAssets,
    returns: (['junior', 'senior'] as const)
      .filter(layer => isOver && pool[`${layer}Assets`] > 0n)
      .map(layer => ({ layer, returnWad: (worth[layer] * WAD) / pool[`${layer}Assets`] - WAD })),
  }
}

/** The two parts of a pool's `freeAssets`. */
export interface CapitalReport {
  /** Depositors have collected this. */
  collectedAssets: bigint
  /** They can collect this now. */
  leftAssets: bigint
}

/** Null until the sales have ended, since nobody can collect capital before. */
export async function readCapitalReport(
  { client, manifest }: Readable,
  pool: PoolDescription,
): Promise<CapitalReport | null> {
  if (pool.state !== 'ended') return null
  const range = { ...coverPoolsOf(manifest), fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const id = Object.values(capitalIdsOf(pool.poolId)).map(BigInt)
  const events = await withChainErrors(() => readEvents(client, { ...range, eventName: 'Collected', args: { id } }))
  const collectedAssets = sumAssets(events.map(({ args }) => args))
  return { collectedAssets, leftAssets: pool.freeAssets - collectedAssets }
}

/** The lines that lead from a pool's deposits to its `freeAssets`. */
export interface SeasonSum {
  /** Before the premium shares, as `SeasonReport.premiumAssets`. */
  premiumAssets: bigint
  /** What buyers did not get back when they cancelled. */
  cancelFeeAssets: bigint
  /** The premium shares' part of those two, such as the operators' fees. */
  sharedAssets: bigint
  payoutAssets: bigint
  /** Paid into the pool to make up for payouts. */
  repaidAssets: bigint
}

/** Null until the season is over. */
export async function readSeasonSum(
  { client, manifest }: Readable,
  { pool, offers }: PoolWithOffers,
  season: SeasonReport | null,
): Promise<SeasonSum | null> {
  if (!isSeasonOver(pool, offers)) return null
  const pools = coverPoolsOf(manifest)
  const args = [BigInt(pool.poolId)] as const
  const range = { ...pools, fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [{ earnedAssets }, ledger, refunds] = await withChainErrors(() =>
    Promise.all([
      client.readContract({ ...pools, functionName: 'poolOf', args }),
      pool.shares.length > 0 ? client.readContract({ ...pools, functionName: 'poolLedgerOf', args }) : null,
      readEvents(client, { ...range, eventName: 'PoolRefunded' }),
    ]),
  )
  const { premiumAssets = 0n, payoutAssets = 0n } = season ?? {}
  const sharedAssets = ledger?.sharedAssets ?? 0n
  const coverIds = new Set(pool.coverIds.map(BigInt))
  return {
    premiumAssets,
    // A pool earns only from closed covers and from cancellations.
    cancelFeeAssets: earnedAssets + sharedAssets - premiumAssets,
    sharedAssets,
    payoutAssets,
    repaidAssets: sumAssets(refunds.flatMap(({ args }) => (coverIds.has(args.coverId) ? args : []))),
  }
}
