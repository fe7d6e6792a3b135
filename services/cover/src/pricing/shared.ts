/** The price of a limit that the places of a design share. Amounts are in the smallest unit of the design's currency. */
import { max, min, sum, sumBy } from '@nexus/kit/bigint'
import { inputError } from '@nexus/kit/errors'
import { guaranteesOf, splitSharedLimit } from '@nexus/kit/shared-limit'
import type { Place, Report } from '../backtest/report.ts'
import type { SharedLimit } from '../design/shared.ts'
import { simulateTogether } from './joint.ts'
import { technicalPremium } from './premium-table.ts'
import { listExposures, rounded } from './price-report.ts'
import type { SharedCover } from './shared-cover.ts'
import { returnLevel, weightedMean } from './statistics.ts'

/**
 * Prices the members together, and gives each report its expected loss and premium under the shared limit. It changes them in place.
 * @throws NexusError `no-result` if a member has no price, or the history cannot tell the limit
 */
export function priceSharedLimit(wanted: SharedLimit, places: readonly Place[]): void {
  const members = places.map(requirePriced)
  const reports = members.map(({ report }) => report)
  const joint = simulateTogether(listExposures(reports))
  if (joint.years.length === 0)
    throw inputError('no-result', 'shared: the members have no years in common: use histories of the same years')
  const limitAssets = 'assets' in wanted ? wanted.assets : estimateLimit(joint, wanted.oneInYears)
  const ownLimits = reports.map(({ design }) => design.limit.assets)
  const guarantees = guaranteesOf(limitAssets, ownLimits)
  const seasons = joint.years.map(year => {
    const claims = joint.lossesByPlace(year).map(loss => BigInt(Math.round(loss)))
    const payments = splitSharedLimit(
      limitAssets,
      claims.map((claimAssets, n) => ({ claimAssets, guaranteeAssets: guarantees[n] ?? 0n })),
    )
    const paid = payments.map(({ earlyAssets, lateAssets }) => earlyAssets + lateAssets)
    return { weight: year.weight, claims, paid, early: sumBy(payments, ({ earlyAssets }) => earlyAssets) }
  })
  const meanOf = (amount: (season: (typeof seasons)[number]) => bigint) =>
    weightedMean(seasons.map(season => ({ value: Number(amount(season)), weight: season.weight })))
  // A member's own price can rest on years that the others lack, so only the cut is taken from the common seasons.
  const payouts = reports.map(({ expectedLoss }, n) => {
    const cut = meanOf(({ claims, paid }) => (claims[n] ?? 0n) - (paid[n] ?? 0n))
    return max(0n, expectedLoss.assets - BigInt(Math.floor(cut)))
  })
  const capital = shareCapital(limitAssets, sum(payouts) > 0n ? payouts : ownLimits)
  const own = {
    limitAssets: sum(ownLimits),
    expectedLossAssets: sumBy(reports, ({ expectedLoss }) => expectedLoss.assets),
    premiumAssets: sumBy(members, ({ premium }) => premium.assets),
  }
  const priced = members.map(({ report, price }, n) => {
    const { design, expectedLoss } = report
    const assets = payouts[n] ?? 0n
    report.premium = technicalPremium(design, assets, price, capital[n])
    report.expectedLoss = { ...expectedLoss, assets, share: Number(assets) / Number(design.limit.assets) }
    return {
      name: design.name,
      limitAssets: design.limit.assets,
      guaranteeAssets: guarantees[n] ?? 0n,
      expectedLossAssets: assets,
      premiumAssets: report.premium.assets,
    }
  })
  const cutSeasons = seasons.filter(({ claims, weight }) => weight > 0 && sum(claims) > limitAssets)
  const paidShares = cutSeasons.flatMap(({ claims, paid }) =>
    claims.flatMap((claim, n) => (claim > 0n ? Number(paid[n]) / Number(claim) : [])),
  )
  const meanPaid = meanOf(({ paid }) => sum(paid))
  const shared: SharedCover = {
    limitAssets,
    oneInYears: 'oneInYears' in wanted ? wanted.oneInYears : null,
    expectedLossAssets: sum(payouts),
    premiumAssets: sumBy(priced, ({ premiumAssets }) => premiumAssets),
    members: priced,
    own,
    seasons: seasons.length,
    isShifted: joint.isShifted,
    cutSeasons: cutSeasons.length,
    cutYears: listCutYears(reports, limitAssets),
    paidAtOnce: rounded(meanPaid === 0 ? 1 : meanOf(({ early }) => early) / meanPaid),
    lowestShareOfClaim: rounded(paidShares.reduce((lowest, share) => Math.min(lowest, share), 1)),
  }
  for (const report of reports) report.shared = shared
  splitStormClaims(reports, shared)
}

/** One member without a price would change the guarantees and premiums of all others. */
function requirePriced({ name, report, problem }: Place) {
  if (report?.price && report.premium && report.risk) return { report, price: report.price, premium: report.premium }
  throw inputError(
    'no-result',
    `shared: ${name} has no price, so the shared limit has none: ${problem || 'none of its years has a result that counts'}. Correct it, or remove it from the places`,
    { place: name },
  )
}

/** Shifts add near misses, but no stronger storms and no busier seasons. So they reach only this many times beyond the record. */
const SHIFTED_REACH = 5

function estimateLimit(
  { years, pastYears, isShifted }: ReturnType<typeof simulateTogether>,
  oneInYears: number,
): bigint {
  const refuse = (problem: string) =>
    inputError('no-result', `shared.limit: ${problem}: write an amount, or another return period`)
  if (oneInYears > pastYears * (isShifted ? SHIFTED_REACH : 1))
    throw refuse(`${pastYears} years cannot tell a 1-in-${oneInYears} loss, which can be far above the worst of them`)
  const assets = BigInt(Math.round(returnLevel(years, oneInYears)))
  if (assets === 0n) throw refuse(`the 1-in-${oneInYears} loss is 0`)
  return assets
}

/** Each member pays for a part of the locked capital. The parts are rounded up, so that all of it is paid for. */
function shareCapital(limitAssets: bigint, weights: readonly bigint[]): bigint[] {
  const total = sum(weights)
  return weights.map(weight => (limitAssets * weight + total - 1n) / total)
}

function listCutYears(reports: readonly Report[], limitAssets: bigint): number[] {
  const fromYear = reports[0]?.design.written.pricing?.fromYear ?? 0
  const results = reports.flatMap(({ years }) => years.filter(({ year }) => year >= fromYear))
  return [...Map.groupBy(results, ({ year }) => year)]
    .flatMap(([year, claims]) => (sumBy(claims, ({ payout }) => payout?.assets ?? 0n) > limitAssets ? year : []))
    .sort((a, b) => a - b)
}

/** A member's first storms use its guarantee. Its late payment goes to its storms by what each of them lacks. */
function splitStormClaims(reports: readonly Report[], { limitAssets, members }: SharedCover): void {
  const paymentsIn = (year: number) =>
    splitSharedLimit(
      limitAssets,
      members.map(({ guaranteeAssets }, n) => ({
        guaranteeAssets,
        claimAssets: reports[n]?.years.find(one => one.year === year)?.payout?.assets ?? 0n,
      })),
    )
  for (const [n, report] of reports.entries()) {
    if (!report.storms) continue
    report.storms = [...Map.groupBy(report.storms, ({ year }) => year)].flatMap(([year, storms]) => {
      let { earlyAssets: early = 0n, lateAssets: late = 0n } = paymentsIn(year)[n] ?? {}
      let lacking = sumBy(storms, ({ claimAssets }) => claimAssets) - early
      return storms.map(storm => {
        const earlyAssets = min(early, storm.claimAssets)
        const lacks = storm.claimAssets - earlyAssets
        const lateAssets = lacks === 0n ? 0n : (late * lacks) / lacking
        early -= earlyAssets
        late -= lateAssets
        lacking -= lacks
        return { ...storm, payment: { earlyAssets, lateAssets } }
      })
    })
  }
}
