import { describeProduct } from '@nexus/evidence/packs/grid-origin'
import type { Windows } from '@nexus/runtime/pools/windows'
import { offerWording } from '../backtest/documents/wording.ts'
import type { Report } from '../backtest/report.ts'
import { MAX_LISTED_YEARS, type OfferDraft, renderPart } from '../terms/offer-document.ts'
import type { TermsDocument } from '../terms/terms.ts'
import type { Design } from './design.ts'
import { gridOfReport } from './grid.ts'

const PPM = 1_000_000n

/**
 * The public document of one place's offer. Its seller is left open.
 * @param whole the design with all its places
 * @param report the back-test of this place, with the design as it is sold
 */
export function draftDocument(
  whole: Design,
  report: Report,
  parts: readonly (TermsDocument & { name: string; windows?: Windows | null })[],
): OfferDraft {
  const { design } = report
  const grid = gridOfReport(report)
  const place = placeOf(whole, report)
  const { latitude, longitude } = grid?.places[0] ?? {}
  const ofGrid = latitude === undefined || longitude === undefined ? null : { latitude, longitude }
  return {
    version: 1,
    name: whole.name,
    place: { ...place, coordinates: place.coordinates ?? ofGrid },
    source: design.source ?? (grid ? describeProduct(grid) : `the station whose data are in ${report.source}`),
    combine: design.combination,
    limit: `${design.limit.assets}`,
    parts: parts.map(part => renderPart(part.name, part, part.windows ?? null)),
    wording: offerWording(report),
    backtest: summarise(report),
  }
}

/** The back-test of one place among many has the name of that place. */
function placeOf({ name, place, places, written }: Design, report: Report): OfferDraft['place'] {
  const own = report.design.name
  if (places.length === 0 && own === name)
    return { name: place ?? report.station ?? name, coordinates: written.coordinates ?? null }
  const listed = Array.isArray(written.places) ? written.places.find(one => one.name === own) : undefined
  return { name: own, coordinates: listed?.coordinates ?? null }
}

function summarise({ design, years, counted, paid, expectedLoss, historyHash }: Report): OfferDraft['backtest'] {
  const known = years.filter(({ payout }) => payout !== null)
  const [first, last] = [known[0], known.at(-1)]
  if (first === undefined || last === undefined) return null
  const limit = design.limit.assets
  const payouts = new Map(years.map(({ year, payout }) => [year, payout]))
  const payoutsPpm = Array.from({ length: last.year - first.year + 1 }, (_, n) => {
    const payout = payouts.get(first.year + n)
    return payout ? Number((payout.assets * PPM + limit - 1n) / limit) : null
  })
  return {
    firstYear: first.year,
    lastYear: last.year,
    years: counted,
    paidYears: paid,
    expectedLossPpm: Number((expectedLoss.assets * PPM) / design.limit.assets),
    isAdjusted: design.written.detrend === true || design.written.climateChange !== undefined,
    historyHash: historyHash.startsWith('0x') ? historyHash : `0x${historyHash}`,
    ...(payoutsPpm.length <= MAX_LISTED_YEARS && { payoutsPpm }),
  }
}
