/** The one description of a group that shares a limit. Commands and pages render it. */

import { type Asset, assetAt } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { max, min, sum, WAD } from '@nexus/kit/bigint'
import { inputError } from '@nexus/kit/errors'
import { type Allotment, type AllotStage, allotCash, totalOf } from '@nexus/kit/shared-limit'
import { type Address, erc20Abi, type Hex, zeroHash } from 'viem'
import { readClock } from '../history.ts'
import { explainWrongHistory, readHistories } from '../pools/packs.ts'
import { type CoverParts, readCoverParts } from '../pools/parts.ts'
import { coverStatuses } from '../pools/settle.ts'
import { joinParts } from './histories.ts'
import {
  cashOf,
  findGroup,
  type GroupClaims,
  holderOf,
  readAt,
  type StoredGroup,
  sharedLimitsOf,
  toAllotment,
} from './read.ts'

/** The money of one seat. Amounts are base units of the group's asset. */
export interface SeatReport {
  /** Its number, from 0. */
  seat: number
  /** Who is paid: the member once its premium is paid, and otherwise the seller. */
  holder: Address
  /** All that is the seat's permanently: its claim so far, a refund, and its part of what was left. */
  creditedAssets: bigint
  /** The part of the credit that has been paid out. */
  paidAssets: bigint
  /** The rest of the credit, which anyone can send to the holder. */
  collectableAssets: bigint
  /** What it is credited next, as soon as anyone has settled the cover and allotted. */
  dueAssets: bigint
  /** The part of the credit that is a refund. */
  refundAssets: bigint
}

export interface MemberReport extends SeatReport {
  account: Address
  hasJoined: boolean
  premiumAssets: bigint
  /** The member's own limit. */
  limitAssets: bigint
  /** Its part of the shared limit. A claim is paid at once up to this. */
  guaranteeAssets: bigint
  /** What final evidence gives it, before the shared limit. */
  claimAssets: bigint
  /** The evidence pack that decides the claim. Null before any counts. */
  aepId: Hex | null
  /** What it gets after the season, if no more claims come. The group's `restFrom` and `restBy` say when. */
  waitingAssets: bigint
  /** The part of the claim that the money does not reach, if no more claims come. Rounding can put a few base units here. */
  cutAssets: bigint
}

/** Times are unix seconds. */
export interface GroupReport {
  coverId: Hex
  /** The address that holds the cover and the money. Whoever repays a payout sends it here. */
  account: Address
  seller: Address
  asset: Asset
  /** The shared limit. */
  limitAssets: bigint
  /** Whether the seller has bought the whole limit for the group. Nobody can join before. */
  isHeld: boolean
  /** `guarantees`: more claims can come. `claims`: the season is measured. `remainder`: the cover has closed. */
  stage: AllotStage
  /** The claims of all members. Above `limitAssets`, they are cut. */
  claimAssets: bigint
  /** What the cover has paid, or others have sent, and no seat has been credited. */
  cashAssets: bigint
  /** What `allot` would credit now, without another settlement. */
  allottableAssets: bigint
  /** The earliest time at which the season's last readings are final. Null once they are. */
  restFrom: number | null
  /** When the cover can close without them. Disputes, pauses and fallbacks delay that. Null once they are final. */
  restBy: number | null
  members: MemberReport[]
  /** The seller's own seat, for the refund that exceeds the premiums, and for what rounding leaves. */
  sellerSeat: SeatReport
}

/** @throws NexusError `no-shared-limits`, `no-such-group` */
export async function requireGroup(network: Readable, coverId: Hex, blockNumber?: bigint) {
  sharedLimitsOf(network.manifest)
  const group = await findGroup(network, coverId, blockNumber)
  if (group) return { group, read: readAt(network, blockNumber) }
  throw inputError('no-such-group', `no group shares the cover ${coverId}: check the ID of the cover`, { coverId })
}

/** @throws NexusError `no-shared-limits`, `no-such-group`, `history-incomplete` */
export async function describeGroup(network: Readable, coverId: Hex): Promise<GroupReport> {
  // An allotment between two reads would show the same money twice.
  const { number } = await withChainErrors(() => network.client.getBlock())
  const { group, read } = await requireGroup(network, coverId, number)
  const [parts, asset, { challengeSeconds }, balance] = await Promise.all([
    readCoverParts(network, group.cover.offer),
    assetAt(network, group.asset),
    withChainErrors(() => readClock(network)),
    read<bigint>({ address: group.asset, abi: erc20Abi, functionName: 'balanceOf', args: [group.account] }),
  ])
  const args = [BigInt(coverId), joinParts(await readHistories(network, parts))]
  const claims = await read<GroupClaims>({ ...sharedLimitsOf(network.manifest), functionName: 'claimsOf', args }).catch(
    explainWrongHistory,
  )
  const allotment = toAllotment(group, claims, cashOf(group, balance))
  const { stage, cashAssets } = allotment
  const isWaiting = stage === 'guarantees'
  return {
    coverId,
    account: group.account,
    seller: group.seller,
    asset,
    limitAssets: group.limitAssets,
    isHeld: group.heldAssets >= group.limitAssets,
    stage,
    claimAssets: sum(allotment.members.map(one => one.claimAssets)),
    cashAssets,
    allottableAssets: sum(allotCash(allotment).map(totalOf)),
    restFrom: isWaiting ? group.cover.offer.to + challengeSeconds : null,
    restBy: isWaiting ? Math.max(...parts.parts.map(part => part.to + part.product.reportSeconds)) : null,
    ...describeSeats(group, parts, claims, allotment),
  }
}

/** Rounding leaves less than one base unit for each member. No keeper sends a transaction for that, so it is not due. */
export const isDust = (assets: bigint, members: readonly unknown[]): boolean => assets < BigInt(members.length)

/** Returns what the next settlement adds to the group's cash. */
function findUnsettled({ cover, limitAssets, heldAssets }: StoredGroup, { members }: Allotment): bigint {
  if (coverStatuses[cover.status] !== 'open') return 0n
  const claimed = min(limitAssets, sum(members.map(one => one.claimAssets)))
  return max(0n, (claimed * heldAssets) / limitAssets - (heldAssets * cover.payoutWad) / WAD)
}

function describeSeats(group: StoredGroup, basket: CoverParts, [, claims]: GroupClaims, allotment: Allotment) {
  const cashAssets = allotment.cashAssets + findUnsettled(group, allotment)
  const settled = { ...allotment, cashAssets: isDust(cashAssets, allotment.members) ? 0n : cashAssets }
  const [next, final] = [allotCash(settled), allotCash({ ...settled, stage: 'claims' })]
  const seats = group.seats.map((stored, seat) => {
    const credit = next[seat]
    const report: SeatReport = {
      seat,
      holder: holderOf(group, stored),
      creditedAssets: stored.creditedAssets,
      paidAssets: stored.collectedAssets,
      collectableAssets: stored.creditedAssets - stored.collectedAssets,
      dueAssets: credit ? totalOf(credit) : 0n,
      refundAssets: stored.refundedAssets,
    }
    return { stored, report }
  })
  const sellerSeat = seats.pop()?.report
  if (!sellerSeat) throw new Error(`the group at ${group.account} has no seats`)
  const members = seats.map(({ stored, report }, n): MemberReport => {
    const { claimAssets = 0n, aepId = zeroHash } = claims[n] ?? {}
    const toCome = final[n]?.claimAssets ?? 0n
    return {
      ...report,
      account: stored.account,
      hasJoined: stored.hasJoined,
      premiumAssets: stored.premiumAssets,
      limitAssets: (group.limitAssets * (basket.parts[n]?.limit ?? 0n)) / basket.limit,
      guaranteeAssets: stored.guaranteedAssets,
      claimAssets,
      aepId: aepId === zeroHash ? null : aepId,
      waitingAssets: toCome - (next[n]?.claimAssets ?? 0n),
      cutAssets: max(0n, claimAssets - stored.claimedAssets - toCome),
    }
  })
  return { members, sellerSeat }
}
