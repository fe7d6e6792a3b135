import type { MemberPayment } from '@nexus/kit/shared-limit'

/** A past storm that raised the payout of one place. Amounts are in the smallest unit of the design's currency. */
export interface PaidStorm {
  /** The year in which the cover began. */
  year: number
  /** As the table of tracks has them. The name is the ID if the storm has none. */
  id: string
  name: string
  /** The day on which it reached the place, in UTC. */
  date: string
  /** The wind that counted, in `unit`. Null if a fix near the place has no wind. */
  wind: string | null
  unit: string
  /** What it added to the year's payout under the place's own limit. */
  claimAssets: bigint
  /** Only under a shared limit: what is paid for that claim. */
  payment?: MemberPayment
  track: readonly (readonly [longitude: number, latitude: number])[]
}
