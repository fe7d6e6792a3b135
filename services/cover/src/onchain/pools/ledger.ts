import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { WAD } from '@nexus/kit/bigint'
import type { PoolsVersion } from '@nexus/runtime/pools/version'
import { type Address, type Hex, zeroAddress } from 'viem'
import { coverPoolsOf } from './read.ts'
import { coverStatuses, type PoolCover } from './settle.ts'

/** A sponsor pays a fixed part of each premium of an offer. */
export interface Subsidy {
  sponsor: Address
  /** The sponsor's part of each premium. */
  bps: number
  /** The only account that can buy the offer. Null until the sponsor has named one. */
  seller: Address | null
  /** Not spent. */
  budgetAssets: bigint
  /** The sponsor's part of the premium of all covers that are sold. */
  paidAssets: bigint
}

export interface CoverLedger {
  /** The part of the premium that went back when the cover closed. */
  refundWad: bigint
  /** The part of the payout that was made during a dispute. It is 0 in the first version, which does not record it. */
  disputedAssets: bigint
  subsidy: Subsidy | null
}

/** `coverLedgerOf`, or the same facts from a cover of the first version. */
export async function readCoverLedger(
  { client, manifest }: Readable,
  coverId: Hex,
  cover: Pick<PoolCover, 'status'>,
  version: PoolsVersion,
): Promise<CoverLedger> {
  if (version === 1) return firstVersionLedger(cover)
  const ledger = await withChainErrors(() =>
    client.readContract({ ...coverPoolsOf(manifest), functionName: 'coverLedgerOf', args: [BigInt(coverId)] }),
  )
  return toCoverLedger(ledger)
}

export const firstVersionLedger = ({ status }: Pick<PoolCover, 'status'>): CoverLedger => ({
  refundWad: coverStatuses[status] === 'refunded' ? WAD : 0n,
  disputedAssets: 0n,
  subsidy: null,
})

/** @param ledger as the contract returns it */
export function toCoverLedger(ledger: Omit<CoverLedger, 'subsidy'> & { subsidy: Subsidy }): CoverLedger {
  const { subsidy } = ledger
  const seller = subsidy.seller === zeroAddress ? null : subsidy.seller
  return { ...ledger, subsidy: subsidy.bps === 0 ? null : { ...subsidy, seller } }
}

/** The premium that went back to all holders together. The sponsor's part goes back to its budget. */
export const holdersRefund = ({ premiumAssets }: Pick<PoolCover, 'premiumAssets'>, ledger: CoverLedger): bigint =>
  ((premiumAssets - (ledger.subsidy?.paidAssets ?? 0n)) * ledger.refundWad) / WAD
