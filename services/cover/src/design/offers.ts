import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { Address, Hex } from 'viem'
import { missingText } from '../backtest/documents/findings.ts'
import { doubtsText } from '../backtest/doubts.ts'
import { type PhasePrice, premiumPercent, priceDoubts, pricePhases } from '../backtest/price.ts'
import { backtestEveryPlace } from '../backtest/run.ts'
import type { OnPlace, Study } from '../backtest/study.ts'
import { renderTerms, type TermsJson } from '../terms/terms.ts'
import { checkSale, reportForSale, type SaleOptions } from './sale.ts'
import { createPhaseTerms } from './to-terms.ts'

/** An entry of `offers` in a pool file, with its terms inline. */
export interface Offer {
  terms: TermsJson
  /** The premium in per cent of the sum insured. */
  premiumPercent: number
}

/** What an offer was made from. Amounts are in the smallest unit of the design's currency. */
export interface OfferBasis extends PhasePrice {
  place: string
  phase: string
  feedId: Hex
  /** Signs of a broken or moved instrument in the history, and reasons not to sell at this price: a sentence each. */
  doubts: string[]
}

export interface DesignOffers {
  offers: Offer[]
  /** One for each offer, in the same order. */
  basis: OfferBasis[]
  /** Places without an offer, because their history gives no price. */
  skipped: { place: string; problem: string }[]
}

/**
 * Back-tests a design, and makes one offer for each place and phase. Its terms are exactly what the back-test assumed.
 * @throws NexusError `no-result` if no place has a price; `shared-limit`, `eql-out-of-reach`, `fallback`, `source-ends`
 */
export async function offerDesign(study: Study, options: SaleOptions, onPlace?: OnPlace): Promise<DesignOffers> {
  const sale = checkSale(study.design, options)
  const result: DesignOffers = { offers: [], basis: [], skipped: [] }
  for (const { name: place, report, problem } of await backtestEveryPlace(study, onPlace)) {
    if (report === null || report.premium === null) {
      result.skipped.push({ place, problem: report === null ? problem : missingText(report).join('') })
      continue
    }
    const sold = reportForSale(report, sale)
    const doubts = doubtsText(report)
    for (const { phase, price } of pricePhases(report)) {
      const { terms, formula, feed } = createPhaseTerms(study.catalogue, sold, phase, sale)
      result.offers.push({
        terms: renderTerms(terms, formula, feed),
        premiumPercent: premiumPercent(price.premiumAssets, price.sumInsuredAssets),
      })
      result.basis.push({
        place,
        phase: phase.name,
        feedId: terms.feedId,
        ...price,
        doubts: [...doubts, ...priceDoubts(price)],
      })
    }
  }
  const { offers, skipped } = result
  if (offers.length > 0) return result
  const first = skipped.slice(0, 1).map(({ place, problem }) => `${place}: ${problem}`)
  throw inputError('no-result', ['no year has a result, so there is no price', ...first].join('. '), { skipped })
}

const MAX_OFFERS = 100

/** The document that `nexus pool offer` reads. @throws NexusError `too-late`, `too-many-offers` */
export function createPoolFile(pool: {
  asset: string
  manager: Address
  /** Unix seconds. */
  startsAt: number
  complaintBond?: string | undefined
  offers: readonly Offer[]
}) {
  const { asset, manager, startsAt, complaintBond, offers } = pool
  if (offers.length > MAX_OFFERS)
    throw inputError(
      'too-many-offers',
      `a pool has at most ${MAX_OFFERS} offers, and the design needs ${offers.length}: split its places over several designs`,
    )
  const buyBy = Math.min(...offers.map(({ terms }) => parseUtcSeconds(terms.window.from) - terms.waitingSeconds))
  if (startsAt >= buyBy)
    throw inputError(
      'too-late',
      `the cover has to be bought by ${formatUtcSeconds(buyBy)}, before the sales begin: choose an earlier \`startsAt\`, or fewer \`waitingDays\``,
    )
  return {
    version: 1,
    asset,
    manager,
    startsAt: formatUtcSeconds(startsAt),
    ...(complaintBond !== undefined && { complaintBond }),
    offers,
  }
}
