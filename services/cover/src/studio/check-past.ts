/** Checks a seller's "would have paid in 7 of 35 years": the chain's terms, applied to an operator's history. */
import { scaleDecimal } from '@nexus/kit/decimal'
import { payoutAt } from '@nexus/kit/formula'
import { isCumulative } from '@nexus/runtime/pools/windows'
import { combineBasket } from '../onchain/pools/basket.ts'
import type { OfferDescription } from '../onchain/pools/describe-offer.ts'
import type { PartDescription } from '../onchain/pools/describe-parts.ts'
import { addYears } from '../programme/next-season.ts'
import type { OfferDocument } from '../terms/offer-document.ts'
import { askNode } from './client.ts'
import { MAX_SEASONS } from './protocol.ts'

type Part = Pick<
  PartDescription,
  'formula' | 'limit' | 'paysAnyReading' | 'untrusted' | 'windows' | 'windowStartsAt' | 'windowEndsAt'
>

export interface PastTerms extends Pick<OfferDescription, 'basket' | 'windowStartsAt'> {
  parts: readonly Part[]
}

export interface PastCheck {
  /** `agrees` only if every year of the claim was compared. `partly`: none differs, but not all could be compared. */
  verdict: 'agrees' | 'partly' | 'differs' | 'unknown'
  /** Years of the claimed span for which the node has a result, and those of them that pay. */
  years: number
  paidYears: number
  differingYears: number[]
}

/** A back-test rounds each payout to its currency. */
const TOLERANCE_PPM = 5_000

const yearOf = (seconds: number) => new Date(1000 * seconds).getUTCFullYear()
const isLeap = (year: number) => new Date(Date.UTC(year, 1, 29)).getUTCMonth() === 1

/** It covers the last 64 years of the claim. @throws NexusError as `askNode` */
export async function checkPast(
  nodeUrls: readonly string[],
  { basket, parts, windowStartsAt }: PastTerms,
  claim: NonNullable<OfferDocument['backtest']>,
): Promise<PastCheck> {
  const { firstYear, lastYear, payoutsPpm, isAdjusted } = claim
  const span = Array.from({ length: lastYear - firstYear + 1 }, (_, n) => firstYear + n).slice(-MAX_SEASONS)
  const shifts = span.map(year => year - yearOf(windowStartsAt))
  const byPart: (bigint | null)[][] = []
  for (const part of parts) byPart.push(await readPayouts(nodeUrls, part, shifts))
  const measured = span.flatMap((year, n) => {
    const wads = byPart.map(payouts => payouts[n] ?? null)
    if (wads.includes(null)) return []
    const wad = basket ? combineBasket({ ...basket, parts }, wads).payoutWad : wads[0]
    return { year, ppm: Number(wad) / 1e12, claimed: isAdjusted ? null : (payoutsPpm?.[year - firstYear] ?? null) }
  })
  const differingYears = measured.flatMap(({ year, ppm, claimed }) =>
    claimed !== null && (Math.abs(claimed - ppm) > TOLERANCE_PPM || (claimed > 0 && ppm === 0)) ? year : [],
  )
  const counts = { years: measured.length, paidYears: measured.filter(({ ppm }) => ppm > 0).length, differingYears }
  if (measured.length === 0) return { verdict: 'unknown', ...counts }
  // A claim without a list of years still states a count.
  const isOverstated = !isAdjusted && claim.paidYears > counts.paidYears + (lastYear - firstYear + 1 - counts.years)
  if (differingYears.length > 0 || isOverstated) return { verdict: 'differs', ...counts }
  const isWhole = measured.length === claim.years && measured.every(({ claimed }) => claimed !== null)
  return { verdict: isWhole ? 'agrees' : 'partly', ...counts }
}

/** What a part pays if its period is moved by each number of years. */
async function readPayouts(nodeUrls: readonly string[], part: Part, shifts: readonly number[]) {
  const { formula, untrusted, windowStartsAt, windowEndsAt } = part
  // A node gives one index a season, which says nothing of the best among many windows.
  if (untrusted === null || (part.paysAnyReading && !isCumulative(part.windows))) return []
  const windows = shifts.map(years => ({ from: addYears(windowStartsAt, years), to: addYears(windowEndsAt, years) }))
  const values = await askNode(nodeUrls, 'seasons', { feed: untrusted.feed, windows })
  // Such terms do not say whether 29 February counted in the back-test.
  const endYear = yearOf(windowEndsAt)
  const endsWithFebruary = !isLeap(endYear) && 1000 * windowEndsAt === Date.UTC(endYear, 2, 1)
  return windows.map(({ to }, n) => {
    const value = values[n]
    if (!value || (endsWithFebruary && isLeap(yearOf(to)))) return null
    return payoutAt(formula, scaleDecimal(value, formula.xDecimals)).payoutWad
  })
}
