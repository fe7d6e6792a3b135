import { describeProduct } from '@nexus/evidence/packs/grid-origin'
import { canonicalBytes } from '@nexus/kit/canonical'
import type { Windows } from '@nexus/runtime/pools/windows'
import { offerWording } from '../backtest/documents/wording.ts'
import { burningCostAssets } from '../backtest/price.ts'
import type { Report } from '../backtest/report.ts'
import { listTrackVariables } from '../sheet/storm-words.ts'
import { DETAILS, sheetWording } from '../sheet/wording.ts'
import {
  MAX_DOCUMENT_BYTES,
  MAX_LISTED_YEARS,
  MAX_PARAGRAPH_CHARACTERS,
  MAX_PARAGRAPHS,
  type OfferDraft,
  renderPart,
} from '../terms/offer-document.ts'
import type { TermsDocument } from '../terms/terms.ts'
import { listOwnEventTables } from './closing-rows.ts'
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
  const backtest = summarise(report)
  const price = statePrice(report, backtest)
  const draft: OfferDraft = {
    version: 1,
    name: whole.name,
    place: { ...place, coordinates: place.coordinates ?? ofGrid },
    source: design.source ?? (grid ? describeProduct(grid) : describeTable(report)),
    combine: design.combination,
    limit: `${design.limit.assets}`,
    parts: parts.map(part => renderPart(part.name, part, part.windows ?? null)),
    wording: [],
    backtest,
    ...(price && { price }),
  }
  return { ...draft, wording: design.sheet ? fitWording(report, draft) : offerWording(report) }
}

/** Names the source of a design that states none. */
function describeTable(report: Report): string {
  const { design, source } = report
  if (design.index.model === 'storm-pressure' || listTrackVariables(report).length > 0)
    return `the tracks of storms in ${design.written.feed?.source ?? source}`
  return listOwnEventTables(design).length > 0 ? `the events in ${source}` : `the station whose data are in ${source}`
}

/** For the seller, the hash of the clauses and the rehearsal, which are added when the pool opens. */
export const RESERVED_BYTES = 512
/** As much as fits, up to the end of a sentence if there is one. */
const PARAGRAPH = new RegExp(
  `\\S.{0,${MAX_PARAGRAPH_CHARACTERS - 2}}(?:$|\\.(?= ))|\\S.{0,${MAX_PARAGRAPH_CHARACTERS - 1}}`,
  'gs',
)

/** Splits the paragraphs that are too long for a document. */
export const splitParagraphs = (paragraphs: readonly string[]): string[] =>
  paragraphs.flatMap(text => text.match(PARAGRAPH) ?? [])

/** The fullest wording that a document has room for. The feeds always have every step, and pages show them from there. */
function fitWording(report: Report, draft: OfferDraft): string[] {
  let wording: string[] = []
  for (const detail of DETAILS) {
    wording = splitParagraphs(sheetWording(report, undefined, detail))
    const bytes = canonicalBytes({ ...draft, wording }).length + RESERVED_BYTES
    if (wording.length <= MAX_PARAGRAPHS && bytes <= MAX_DOCUMENT_BYTES) break
  }
  return wording
}

/** The back-test of one place among many has the name of that place. */
function placeOf({ name, place, places, written }: Design, report: Report): OfferDraft['place'] {
  const own = report.design.name
  if (places.length === 0 && own === name)
    return { name: place ?? report.station ?? name, coordinates: written.coordinates ?? null }
  const listed = Array.isArray(written.places) ? written.places.find(one => one.name === own) : undefined
  return { name: own, coordinates: listed?.coordinates ?? null }
}

function statePrice({ price, risk, design }: Report, past: OfferDraft['backtest']): OfferDraft['price'] {
  if (!price || !risk) return undefined
  const toPpm = (share: number) => Math.round(share * 1e6)
  const stated: OfferDraft['price'] = { expectedLossPpm: toPpm(price.expectedLoss) }
  if (price.replay?.lossRatio) {
    const {
      firstYear,
      lastYear,
      lossRatio: { value, low, high },
    } = price.replay
    stated.replay = { firstYear, lastYear, lossRatioPpm: toPpm(value), lowPpm: toPpm(low), highPpm: toPpm(high) }
  }
  const isChanged =
    price.trends.length > 0 ||
    Boolean(price.filledYears) ||
    design.written.climateChange !== undefined ||
    price.pastYears !== past?.years
  if (!isChanged || !past?.payoutsPpm) return stated
  const shares = past.payoutsPpm.map((_, n) => risk.payouts.get(past.firstYear + n))
  return { ...stated, payoutsPpm: shares.map(share => (share === undefined ? null : toPpm(share))) }
}

function summarise(report: Report): OfferDraft['backtest'] {
  const { design, years, counted, paid, historyHash } = report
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
    expectedLossPpm: Number((burningCostAssets(report) * PPM) / design.limit.assets),
    isAdjusted: report.unadjusted !== null,
    historyHash: historyHash.startsWith('0x') ? historyHash : `0x${historyHash}`,
    ...(payoutsPpm.length <= MAX_LISTED_YEARS && { payoutsPpm }),
  }
}
