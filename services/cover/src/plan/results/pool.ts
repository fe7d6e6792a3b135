import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import type { Window } from '@nexus/kit/observation'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import type { OfferDefinition, PoolDefinition } from '../../onchain/pools/pool-file.ts'
import { type OfferDraft, renderCurve, renderPart } from '../../terms/offer-document.ts'
import { LEAST_REPORTING_SECONDS, parseTerms } from '../../terms/terms.ts'
import { feedOfSite } from './feed.ts'
import { RESULT_DECIMALS } from './pays.ts'
import type { ResultsPlan, ResultsSite } from './read.ts'
import { ruleSentences, windowText } from './words.ts'

/** As in the contracts. */
const MAX_PARTS = 32
const MAX_OFFERS = 100
/** What the parts may take of a public document. The rest is for its names and wording. */
const MAX_PARTS_BYTES = 13_000
/** Of a part in a document, without its name and curve. */
const PART_BYTES = 210
/** Beyond the wait for late readings, for operators and disputes. Without evidence, the funder's money is locked so long. */
const SPARE_DAYS = 60

/**
 * A plan as a pool of the funder. Each period is a basket whose parts are the sites, with limits in millionths of the token. Many sites
 * need several baskets.
 * @throws NexusError `bad-plan`
 */
export function createResultsPool(
  plan: ResultsPlan,
  catalogue: Catalogue,
  { funder, register }: { funder: Address; register: Address },
): PoolDefinition {
  const groups = groupSites(plan.sites)
  if (groups.length * plan.periods.length > MAX_OFFERS)
    throw inputError(
      'bad-plan',
      `these sites need ${groups.length} covers a period, and a pool has at most ${MAX_OFFERS}: divide the sites or the periods among several plans`,
    )
  const feeds = new Map(plan.sites.map(site => [site, feedOfSite(plan, site, catalogue, register)]))

  function offerOf(sites: readonly ResultsSite[], period: Window): OfferDefinition {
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
      wording: [
        `This is a payment for results, not insurance. It pays ${plan.payee} for each site.`,
        ...ruleSentences(plan),
      ],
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
    offers: plan.periods.flatMap(period => groups.map(sites => offerOf(sites, period))),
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
    reportingDeadline: formatUtcSeconds(to + LEAST_REPORTING_SECONDS),
  }
}

/** As many sites in a group as a basket and its document can hold. */
function groupSites(sites: readonly ResultsSite[]): ResultsSite[][] {
  const groups: ResultsSite[][] = []
  let bytes = 0
  for (const site of sites) {
    const own = PART_BYTES + Buffer.byteLength(JSON.stringify([site.name, renderCurve(site.pays.formula)]))
    const group = groups.at(-1)
    if (group && group.length < MAX_PARTS && bytes + own <= MAX_PARTS_BYTES) {
      group.push(site)
      bytes += own
    } else {
      groups.push([site])
      bytes = own
    }
  }
  return groups
}
