import type { CoverDescription } from '@nexus/cover/onchain/pools/describe-cover'
import { readPlace } from '../premiums/catalogue.ts'
import { findUnit } from '../sms/cover.ts'
import type { Workings } from '../sms/workings.ts'
import { toStatedOffer } from '../statement/phases.ts'
import type { OfferRecord } from './records.ts'

/** What the book keeps of a cover on chain. */
export const toOfferRecord = (cover: CoverDescription, workings: Workings = new Map()): OfferRecord => ({
  ...toStatedOffer(cover, workings, findUnit),
  cover: cover.coverId,
  pool: cover.pool.poolId,
  place: readPlace(cover),
  asset: cover.pool.asset.address,
  premiumPpm: cover.premiumPpm,
  subsidyBps: cover.subsidy?.bps ?? 0,
  maxPayoutWad: cover.maxPayoutWad,
  saleEndsAt: cover.saleEndsAt,
  startsAt: cover.windowStartsAt,
  endsAt: cover.windowEndsAt,
  readAt: cover.pool.readAt,
  isClosed: false,
})
