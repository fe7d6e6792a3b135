/** A limit that the places of a design share, with its price. Amounts are in the smallest unit of the design's currency. */
export interface SharedCover {
  /** The most that all members get in a season, which is the capital that the seller locks. */
  limitAssets: bigint
  /** The return period from which the limit was estimated. Null if the design states an amount. */
  oneInYears: number | null
  /** The sums over all members. */
  expectedLossAssets: bigint
  premiumAssets: bigint
  /** In the order of the design's places. */
  members: SharedMember[]
  /** The same cover without sharing, where each member's limit is locked in full. */
  own: { limitAssets: bigint; expectedLossAssets: bigint; premiumAssets: bigint }
  /** The number of seasons that the price rests on, and of those whose claims exceed the limit. */
  seasons: number
  cutSeasons: number
  /** Whether these are the real seasons with their storm tracks shifted. */
  isShifted: boolean
  /** The real years among those that count whose claims exceed the limit. */
  cutYears: number[]
  /** The share of all payouts that lies within the guarantees, and so is paid at once. */
  paidAtOnce: number
  /** The smallest share of its claim that a member gets in any of the seasons. */
  lowestShareOfClaim: number
}

export interface SharedMember {
  name: string
  /** The most that it can claim in a season. */
  limitAssets: bigint
  /** Its claim is paid at once up to this amount, whatever the others claim. */
  guaranteeAssets: bigint
  /** Its mean payout under the shared limit. */
  expectedLossAssets: bigint
  /** It includes a part of the cost of the shared capital, by mean payout. */
  premiumAssets: bigint
}
