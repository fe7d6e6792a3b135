import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { formatDay, SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import { parseMoney } from '../backtest/money.ts'
import { parseSeason, seasonDays } from '../backtest/season.ts'
import { type OfferDraft, renderPart } from '../terms/offer-document.ts'
import { MIN_REPORTING_SECONDS, parseTerms } from '../terms/terms.ts'
import { feedOf } from './feed.ts'
import { checkService } from './forecast-services.ts'
import type { Plan, PlanPhase } from './schema.ts'
import { phaseSources, phaseWording } from './words.ts'

const ONE = '1000000000000000000'
/** The covers then close, and the donor gets back what was not needed. */
const REPORT_DAYS = 30
/** All is paid at 1, and nothing below. */
const FORMULA = { rounding: 'down', knots: [{ x: '1', below: '0', at: ONE, above: ONE }] }
/** The default of a pool file, which the document pins. Pools of the first version would refuse a file with `windows`. */
const SINGLE_DAYS = { lengthSeconds: SECONDS_PER_DAY, stepSeconds: SECONDS_PER_DAY }

/** Rounded up, so that the whole budget fits. */
export const budgetPercent = (assets: bigint, totalAssets: bigint): number =>
  Number((assets * 10_000n + totalAssets - 1n) / totalAssets) / 100

/**
 * A plan as a pool of the donor, with one cover for each phase: the reading of any single day pays it, once. The pool file names the
 * terms of a phase as `NAME.json`.
 * @throws NexusError `thresholds-changed`
 */
export function createPlanPool(
  plan: Plan,
  catalogue: Catalogue,
  { year, asset, manager }: { year: number; asset: string; manager: Address },
) {
  const { first, end } = seasonDays(parseSeason(plan.season), year)
  for (const [name, source] of Object.entries(plan.sources)) {
    if (source.kind !== 'forecast') continue
    const [refusal] = checkService(source.service, source.thresholdsFrom, formatDay(end - 1)).refusals
    if (refusal !== undefined) throw verificationError('thresholds-changed', `${name}: ${refusal}`, { source: name })
  }
  const [from, to] = [first * SECONDS_PER_DAY, end * SECONDS_PER_DAY]
  const phases = plan.phases.map(phase => ({
    phase,
    name: phase.name,
    budget: parseMoney(phase.budget, 'budget'),
    feed: feedOf(plan, phase, catalogue),
  }))
  const total = phases.reduce((sum, { budget }) => sum + budget.assets, 0n)
  const terms = phases.map(({ name, feed }) => ({
    name,
    json: {
      version: 1,
      feed,
      xDecimals: 0,
      formula: FORMULA,
      coverAssets: '1',
      readings: 'any',
      waitingSeconds: 0,
      window: { from: formatUtcSeconds(from), to: formatUtcSeconds(to) },
      minEql: plan.uncertainty === undefined ? 1 : 2,
      reportingDeadline: formatUtcSeconds(to + MIN_REPORTING_SECONDS),
    },
  }))
  const pool = {
    // nobody pays for these covers: who gives the money puts up none for complaints
    version: 1,
    asset,
    manager,
    isManagerSeller: true,
    complaintBond: '0',
    startsAt: formatUtcSeconds(from - SECONDS_PER_DAY),
    // friends of operators may be on the list, so a lie must cost more than it wins
    maxBondPercent: 100,
    // the money is of no use after the flood, so a dispute must not hold it back
    paysDuringDispute: true,
    offers: phases.map(({ phase, name, budget }, n) => ({
      terms: `${name}.json`,
      premiumPercent: 0,
      reportDays: REPORT_DAYS,
      maxPercent: budgetPercent(budget.assets, total),
      document: { ...draftDocument(plan, phase, terms[n]?.json), seller: manager.toLowerCase() },
    })),
  }
  // For observatories of earlier releases, which do not follow the sold covers.
  // a reading for each day: what was known when it ended, with the forecast that was issued then
  const jobs = phases.flatMap(({ name, feed }) =>
    Array.from({ length: end - first }, (_, n) => ({
      name: `${plan.name}, ${name}, ${formatDay(first + n)}`,
      feed,
      window: {
        from: formatUtcSeconds(from + n * SECONDS_PER_DAY),
        to: formatUtcSeconds(from + (n + 1) * SECONDS_PER_DAY),
      },
    })),
  )
  return { terms, pool, jobs }
}

/** A plan may have longer texts than a document. */
const shorten = (text: string, max: number) => (text.length <= max ? text : `${text.slice(0, max - 1).toWellFormed()}…`)

const draftDocument = (plan: Plan, phase: PlanPhase, terms: unknown): OfferDraft => ({
  version: 1,
  name: `${shorten(plan.name, 150)}: ${phase.name}`,
  place: { name: shorten(plan.place, 200), coordinates: plan.coordinates ?? null },
  source: shorten(phaseSources(plan, phase).join('; '), 1_000),
  combine: 'sum',
  limit: '1',
  parts: [renderPart(phase.name, parseTerms(terms), SINGLE_DAYS)],
  wording: phaseWording(plan, phase),
  backtest: null,
})
