/** What a seller's bond is worth to the buyer of one cover. */
import type { Asset } from '@nexus/actions/asset'
import { amountText } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { describePool } from '@nexus/cover/onchain/pools/describe-pool'
import { readCoverParts } from '@nexus/cover/onchain/pools/parts'
import { coverAt, poolIdOf } from '@nexus/cover/onchain/pools/read'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import type { Address, Hex } from 'viem'
import { readGrievanceToken } from './accounts.ts'
import { describeBond } from './bonds.ts'

/** A cover closes at the latest so long after its reporting deadline. */
const CLOSING_SECONDS = 180 * DAY
/** The time that a buyer has after that to complain. */
const COMPLAINT_SECONDS = 90 * DAY
/** As in RespondentBonds.sol. */
const NOTICE_SECONDS = 167 * DAY

/** Until when a bond must stay for the buyers of a cover, from the cover's last reporting deadline. Unix seconds. */
export const bondNeededUntil = (reportingEndsAt: number): number =>
  reportingEndsAt + CLOSING_SECONDS + COMPLAINT_SECONDS

export interface SellerBond {
  seller: Address
  /** `committed`: it stays until `neededUntil`. `uncommitted`: the seller can take it out before. `none`: it is 0. */
  status: 'committed' | 'uncommitted' | 'none'
  asset: Asset
  /** What a complaint that is filed now can claim. Other complaints can claim it too. */
  bondAssets: bigint
  /** The seller cannot withdraw it before this time. Unix seconds; null without a bond. */
  staysUntil: number | null
  /** The end of the buyers' time to complain, in unix seconds. */
  neededUntil: number
}

/** @returns null if the chain takes no complaints, or the pool has no seller */
export async function describeSellerBond(
  network: Readable & SmallChainReader,
  coverId: Hex,
): Promise<SellerBond | null> {
  if (!network.manifest.grievance) return null
  const { seller, readAt } = await describePool(network, poolIdOf(coverId))
  if (!seller) return null
  const [bond, { token }, reportingEndsAt] = await Promise.all([
    withChainErrors(() => describeBond(network, seller)),
    readGrievanceToken(network),
    coverAt(network, coverId).then(({ offer }) => readReportingDeadline(network, offer)),
  ])
  const neededUntil = bondNeededUntil(reportingEndsAt)
  const facts = { seller, asset: token, bondAssets: bond.forNewCasesAssets, neededUntil }
  if (facts.bondAssets === 0n) return { ...facts, status: 'none', staysUntil: null }
  const committedUntil = bond.committedUntil ?? 0
  const staysUntil = bond.releasableAt ?? Math.max(committedUntil, readAt + NOTICE_SECONDS)
  return { ...facts, status: committedUntil >= neededUntil ? 'committed' : 'uncommitted', staysUntil }
}

/** The last reporting deadline of an offer's parts and their fallbacks. Unix seconds. */
export async function readReportingDeadline(
  network: Readable,
  offer: { productId: Hex; from: number; to: number },
): Promise<number> {
  const { parts } = await readCoverParts(network, offer)
  return Math.max(
    ...parts.flatMap(part => [part, ...part.fallbacks].map(({ product }) => part.to + product.reportSeconds)),
  )
}

/** One line for a buyer, before the purchase. */
export function sellerBondText({ status, asset, bondAssets, staysUntil, neededUntil }: SellerBond): string {
  if (staysUntil === null)
    return 'none: only the commons can pay for a complaint that you win, as far as it has the money'
  const [bond, until] = [amountText(bondAssets, asset), formatUtcSeconds(staysUntil)]
  if (status === 'committed') return `${bond} for complaints, committed until ${until}`
  return `${bond}, but the seller can withdraw it from ${until}, and you may need to complain until ${formatUtcSeconds(neededUntil)}`
}
