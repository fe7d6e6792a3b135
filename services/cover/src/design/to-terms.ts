import type { Asset } from '@nexus/actions/asset'
import { findVouchingPack } from '@nexus/evidence/aep/catalogued'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { editionWithPublishers } from '@nexus/evidence/packs/publishers'
import { withVersions } from '@nexus/evidence/packs/versions'
import { inputError } from '@nexus/kit/errors'
import { feedIdOf } from '@nexus/kit/feed'
import { formulaId } from '@nexus/kit/formula'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import type { Money } from '../backtest/money.ts'
import type { Report } from '../backtest/report.ts'
import { seasonDays, seasonText, yearsAfter } from '../backtest/season.ts'
import { editionForDesign, withDesignPack } from '../marketplace/design.ts'
import { countsFrom } from '../sale/first-day.ts'
import { findIndexRecipe } from '../sheet/index-source.ts'
import { asSold } from '../sheet/long-table.ts'
import { phaseSource } from '../sheet/sources.ts'
import { MIN_REPORTING_SECONDS, renderTerms, type TermsDocument, type TermsJson } from '../terms/terms.ts'
import type { Design, DesignPhase } from './design.ts'
import { feedSource } from './feed-source.ts'
import { editionOfReport } from './grid.ts'
import { feedOfDesign } from './named-feed.ts'
import { listPublishers } from './publishers.ts'
import { slug } from './slug.ts'

export interface Sale {
  /** The year in which the first phase begins. */
  year: number
  /** Edition of the data. */
  edition: string
  minEql: number
  waitingDays: number
}

/** Evidence can come so long after the last day: the least that terms allow, and a month. */
const REPORTING_SECONDS = MIN_REPORTING_SECONDS + 30 * SECONDS_PER_DAY

/** The terms of one phase in one year. They name no asset, so they suit any pool. @throws NexusError `eql-out-of-reach`, `fallback` */
export function createPhaseTerms(catalogue: Catalogue, report: Report, phase: DesignPhase, sale: Sale): TermsDocument {
  const { design, code, source } = report
  const { model } = code
  const hasMissingDays = Object.hasOwn(model.paramSchema.properties ?? {}, 'maxMissingDays')
  const isEarly = phase.isEarly === true
  const ofSheet = design.sheet && phaseSource(catalogue, report, phase)
  const { params, formula } = asSold(phase)
  const recipe = feedSpecFor({
    catalogue: withVersions(catalogue, design.versions),
    model: model.id,
    params: {
      ...code.params,
      ...params,
      ...(isEarly && { lastDay: seasonText(phase.season).slice(-5) }),
      ...(hasMissingDays ? { maxMissingDays: design.maxMissingDays } : {}),
    },
    ...(ofSheet ??
      feedOfDesign(withDesignPack(catalogue, design.written.pack), design) ?? {
        ...feedSource(report, catalogue),
        dataset: design.written.pack?.dataset ?? slug(source.replace(/\.[^.]*$/, '')),
      }),
    datasetVersion: findIndexRecipe(design, phase)?.datasetVersion ?? editionOfReport(report, sale),
    decimals: formula.xDecimals,
    uncertainty: design.uncertainty,
  })
  const edition = editionWithPublishers(recipe.datasetVersion, listPublishers(design.written, recipe))
  const feed = { ...recipe, datasetVersion: editionForDesign(edition, design.written.pack) }
  if (sale.minEql > 1 && findVouchingPack(catalogue, feed) === null)
    throw refusal(
      'eql-out-of-reach',
      `no pack lists the source "${feed.source.dataset}" as it is described here, so evidence on it has level 1`,
      {},
      [byInput('leave out', 'minEql')],
    )
  const first = design.phases[0]?.season ?? phase.season
  const days = seasonDays(phase.season, sale.year + yearsAfter(first, phase.season))
  const [from, to] = [days.first * SECONDS_PER_DAY, days.end * SECONDS_PER_DAY]
  const terms: TermsDocument['terms'] = {
    version: 1,
    feedId: feedIdOf(feed),
    formulaId: formulaId(formula),
    asset: null,
    coverAssets: phase.limit.assets,
    from,
    to,
    minEql: sale.minEql,
    evidence: 'final',
    readings: isEarly ? 'any' : 'whole',
    waitingSeconds: from - countsFrom(feed, { from, to }) + sale.waitingDays * SECONDS_PER_DAY,
    reportingDeadline: to + REPORTING_SECONDS,
  }
  return { terms, formula, feed }
}

/**
 * The terms of a phase as a file. If the phases could pay more one by one than the design does, it names their shared limit.
 * @param limitAssets the design's limit, in the unit of the terms
 */
export function renderPhaseTerms(
  { phases, combination, limit }: Design,
  { terms, formula, feed }: TermsDocument,
  limitAssets: bigint,
): TermsJson {
  const json = renderTerms(terms, formula, feed)
  const total = phases.reduce((sum, phase) => sum + phase.limit.assets, 0n)
  if (total <= limit.assets && (combination === 'sum' || phases.length === 1)) return json
  return { ...json, sharedLimit: { limitAssets: `${limitAssets}`, combine: combination, parts: phases.length } }
}

/** The same amount in units of a token. */
export function inAsset({ assets, decimals }: Money, asset: Asset): bigint {
  if (asset.decimals >= decimals) return assets * 10n ** BigInt(asset.decimals - decimals)
  throw inputError(
    'asset-decimals',
    `${asset.symbol} has ${asset.decimals} decimals, and the limit is written with ${decimals}`,
  )
}
