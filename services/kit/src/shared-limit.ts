/** How members divide a limit that they share. The contract `SharedLimits` follows the same steps. All amounts are rounded down. */
import { max, min, sum } from './bigint.ts'

/** The basket of a group states its limits in millionths of a token. */
export const GROUP_DECIMALS = 6

/** A basket has no more parts. */
export const MAX_MEMBERS = 32

/** Returns each member's guarantee: its part of the shared limit, by the members' own limits, and at most its own. */
export function guaranteesOf(sharedAssets: bigint, ownLimits: readonly bigint[]): bigint[] {
  const total = max(sum(ownLimits), sharedAssets)
  return ownLimits.map(own => (sharedAssets * own) / total)
}

/** Returns what each member gets of `cashAssets`: all that it lacks, or a part in proportion to that if the cash is too little. */
export function fillProRata(cashAssets: bigint, lacking: readonly bigint[]): bigint[] {
  const total = sum(lacking)
  return lacking.map(assets => (total <= cashAssets ? assets : (max(0n, cashAssets) * assets) / total))
}

/** What a member is paid for its claim of one season. */
export interface MemberPayment {
  /** Paid at once: the claim, up to the guarantee. */
  earlyAssets: bigint
  /** Paid after the season: the rest of the claim, cut pro rata if the claims exceed the shared limit. */
  lateAssets: bigint
}

/** Splits a shared limit between the claims of a whole season. */
export function splitSharedLimit(
  sharedAssets: bigint,
  members: readonly { guaranteeAssets: bigint; claimAssets: bigint }[],
): MemberPayment[] {
  const unpaid = { premiumAssets: 0n, claimedAssets: 0n, refundAssets: 0n, refundedAssets: 0n }
  const accounts = members.map(member => ({ ...unpaid, ...member }))
  const creditAt = (stage: AllotStage) =>
    allotCash({ stage, cashAssets: sharedAssets, openRefundAssets: 0n, members: accounts }).map(totalOf)
  const [early, whole] = [creditAt('guarantees'), creditAt('claims')]
  return members.map((_, n) => ({ earlyAssets: early[n] ?? 0n, lateAssets: (whole[n] ?? 0n) - (early[n] ?? 0n) }))
}

/** How far the contract's `allot` goes, in the order of its `AllotStage`. */
export const allotStages = ['guarantees', 'claims', 'remainder'] as const
export type AllotStage = (typeof allotStages)[number]

/** What one member is due, and what it has been credited for that. */
export interface MemberAccount {
  premiumAssets: bigint
  guaranteeAssets: bigint
  claimAssets: bigint
  /** Credited for the claim. */
  claimedAssets: bigint
  /** Its part of the pool's refund, up to its premium. */
  refundAssets: bigint
  /** Credited for that refund. */
  refundedAssets: bigint
}

/** What one allotment adds to a seat, by step. */
export interface SeatCredit {
  claimAssets: bigint
  refundAssets: bigint
  remainderAssets: bigint
}

export const totalOf = (credit: SeatCredit): bigint => credit.claimAssets + credit.refundAssets + credit.remainderAssets

export interface Allotment {
  stage: AllotStage
  cashAssets: bigint
  /** The part of the pool's refund that no seat has been credited. */
  openRefundAssets: bigint
  members: readonly MemberAccount[]
}

/** Returns what one call of `allot` credits to each member, and last to the seller. standards/shared-limits.md defines it. */
export function allotCash({ stage, cashAssets, openRefundAssets, members }: Allotment): SeatCredit[] {
  const lack = (due: bigint, credited: bigint) => max(0n, due - credited)
  const early = fillProRata(
    cashAssets,
    members.map(one => lack(min(one.claimAssets, one.guaranteeAssets), one.claimedAssets)),
  )
  const late = fillProRata(
    stage === 'guarantees' ? 0n : cashAssets - sum(early),
    members.map((one, n) => lack(one.claimAssets, one.claimedAssets + (early[n] ?? 0n))),
  )
  const left = stage === 'remainder' ? cashAssets - sum(early) - sum(late) : 0n
  const refund = min(left, openRefundAssets)
  const refunds = fillProRata(
    refund,
    members.map(one => lack(one.refundAssets, one.refundedAssets)),
  )
  const premiums = sum(members.map(one => one.premiumAssets))
  const shares = members.map(one => (premiums === 0n ? 0n : ((left - refund) * one.premiumAssets) / premiums))
  return [
    ...members.map((_, n) => ({
      claimAssets: (early[n] ?? 0n) + (late[n] ?? 0n),
      refundAssets: refunds[n] ?? 0n,
      remainderAssets: shares[n] ?? 0n,
    })),
    { claimAssets: 0n, refundAssets: refund - sum(refunds), remainderAssets: left - refund - sum(shares) },
  ]
}
