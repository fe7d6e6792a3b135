import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import type { Window } from '@nexus/kit/observation'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import type { OfferDefinition, PoolDefinition } from '../../onchain/pools/pool-file.ts'
import { type OfferDraft, renderCurve, renderPart } from '../../terms/offer-document.ts'
import { MIN_REPORTING_SECONDS, parseTerms } from '../../terms/terms.ts'
import { findExcess, listCovers, payeeSentence, type ResultsCover } from './covers.ts'
import { feedOfSite } from './feed.ts'
import { RESULT_DECIMALS } from './pays.ts'
import type { ResultsPlan, ResultsSite } from './read.ts'
import { ruleSentences, windowText } from './words.ts'

/** Beyond the wait for late readings, for operators and disputes. Without evidence, the funder's money is locked so long. */
const SPARE_DAYS = 60

/**
 * A plan as a pool of the funder. Each period is a basket whose parts are the sites, with limits in millionths of the token. Many sites
 * or payees need several baskets.
 * @throws NexusError `bad-plan`
 */
export function createResultsPool(
  plan: ResultsPlan,
  catalogue: Catalogue,
  { funder, register }: { funder: Address; register: Address },
): PoolDefinition {
  const excess = findExcess(plan)
  if (excess) throw inputError('bad-plan', excess)
  const feeds = new Map(plan.sites.map(site => [site, feedOfSite(plan, site, catalogue, register)]))

  function offerOf({ payee, sites, period }: ResultsCover): OfferDefinition {
    const parts = sites.map(site => ({ site, terms: termsOf(site, feeds.get(site), period) }))
    const limit = `${sites.reduce((sum, { pays }) => sum + pays.maxMicros, 0n)}`
    const document: OfferDraft = {
      version: 1,
      name: `${plan.name}: ${windowText(period)}`,
      place: { name: plan.place, coordinates: null },
      source: "Signed readings of the payee's own sensors, tested by credentialed inspectors",
      combine: 'sum',
      limit,
      parts: parts.map(({ site, terms }) => renderPart(site.name, parseTerms(terms), null)),
      wording: [payeeSentence(payee), ...ruleSentences(plan)],
      backtest: null,
    }
    return {
      parts: parts.map(({ site, terms }) => ({ terms, limit: `${site.pays.maxMicros}` })),
      combine: 'sum',
      limit,
      premiumPercent: 0,
      reportDays: plan.lateDays + SPARE_DAYS,
      document,
    }
  }

  return {
    version: 1,
    asset: plan.token,
    manager: funder,
    isManagerSeller: true,
    // Nobody pays for these covers, so the funder puts up no bond for complaints.
    complaintBond: '0',
    startsAt: plan.startsAt,
    offers: listCovers(plan).map(offerOf),
  }
}

function termsOf({ pays }: ResultsSite, feed: unknown, { from, to }: Window) {
  const { rounding, knots } = renderCurve(pays.formula)
  return {
    version: 1,
    feed,
    xDecimals: RESULT_DECIMALS,
    formula: { rounding, knots },
    coverAssets: `${pays.maxMicros}`,
    waitingSeconds: 0,
    window: { from: formatUtcSeconds(from), to: formatUtcSeconds(to) },
    minEql: 1,
    reportingDeadline: formatUtcSeconds(to + MIN_REPORTING_SECONDS),
  }
}
