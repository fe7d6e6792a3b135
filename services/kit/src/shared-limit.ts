/** How members divide a limit that they share. The contract `SharedLimits` follows the same steps. All amounts are rounded down. */
import { max, min, sum } from './bigint.ts'

/** A basket has no more parts. */
export const MAX_MEMBERS = 32

/** Returns each member's guarantee: its part of the shared limit, by the members' own limits. */
export function guaranteesOf(sharedAssets: bigint, ownLimits: readonly bigint[]): bigint[] {
  const total = sum(ownLimits)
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
  const early = members.map(({ claimAssets, guaranteeAssets }) => min(claimAssets, guaranteeAssets))
  const lacking = members.map(({ claimAssets, guaranteeAssets }) => max(0n, claimAssets - guaranteeAssets))
  const late = fillProRata(sharedAssets - sum(early), lacking)
  return early.map((earlyAssets, n) => ({ earlyAssets, lateAssets: late[n] ?? 0n }))
}
