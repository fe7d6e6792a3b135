import type { CoverDescription } from '@nexus/cover/onchain/pools/describe-cover'
import { minOf, WAD } from '@nexus/cover/onchain/pools/shares'
import { mostPayoutWad } from '@nexus/cover/terms/most'
import { namePhase } from '@nexus/cover/wording/phase-name'
import { inEachLanguage } from '../../formats/sms/phrases.ts'
import { readPlace } from '../premiums/catalogue.ts'
import { describePhase } from '../sms/cover.ts'
import type { Workings } from '../sms/workings.ts'
import type { OfferPhase, OfferRecord } from './records.ts'

function toPhases(
  { parts, basket, partReadings, untrustedDocument }: CoverDescription,
  workings: Workings,
): OfferPhase[] {
  const limit = basket?.limit ?? 1n
  return parts.map((part, n) => {
    const reading = partReadings[n]
    const name = namePhase(untrustedDocument, n)
    /** Rounded up, as a basket is. */
    const ofWhole = (wad: bigint) => minOf(WAD, (wad * part.limit + limit - 1n) / limit)
    return {
      startsAt: part.windowStartsAt,
      endsAt: part.windowEndsAt,
      maxPayoutWad: ofWhole(mostPayoutWad(part.formula)),
      reading:
        reading && reading.payoutWad !== null
          ? {
              aepId: reading.aepId,
              isFinal: reading.isFinal,
              isDisputed: reading.isDisputed,
              anchoredAt: reading.anchoredAt,
              payoutWad: ofWhole(reading.payoutWad),
            }
          : null,
      words: inEachLanguage(voice => describePhase(voice, { name, part, basket, reading }, workings)),
    }
  })
}

/** What the book keeps of a cover on chain. */
export const toOfferRecord = (cover: CoverDescription, workings: Workings = new Map()): OfferRecord => ({
  cover: cover.coverId,
  pool: cover.pool.poolId,
  place: readPlace(cover),
  asset: cover.pool.asset.address,
  assetDecimals: cover.pool.asset.decimals,
  assetSymbol: cover.pool.asset.symbol,
  premiumPpm: cover.premiumPpm,
  subsidyBps: cover.subsidy?.bps ?? 0,
  maxPayoutWad: cover.maxPayoutWad,
  saleEndsAt: cover.saleEndsAt,
  startsAt: cover.windowStartsAt,
  endsAt: cover.windowEndsAt,
  phases: toPhases(cover, workings),
  outcome: cover.outcome,
  payoutWad: cover.payoutWad ?? 0n,
  refundAssets: cover.refundAssets,
  compensationAssets: cover.compensationAssets,
  soldAssets: cover.sumInsuredAssets,
  readAt: cover.pool.readAt,
  isClosed: false,
})
