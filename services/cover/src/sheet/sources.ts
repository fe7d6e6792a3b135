/** Where operators read each variable of a term sheet. */

import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { type FeedDataset, type VariableSource, variablesSource } from '@nexus/evidence/packs/feed-sources'
import { editionWithGrids } from '@nexus/evidence/packs/grid-origin'
import { namedSource, namedSources, TRACKS } from '@nexus/evidence/packs/named-sources'
import { sourceDelaySeconds } from '@nexus/evidence/packs/source-delay'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { listNodes, listVariables } from '../../../../oracles/models/expression/syntax.ts'
import { readsOtherYears } from '../../../../oracles/models/expression/v2/check.ts'
import type { Report } from '../backtest/report.ts'
import type { Design } from '../design/design.ts'
import { feedOfDesign } from '../design/named-feed.ts'
import type { DesignPhase } from '../design/phase.ts'
import { TRACK_REGION } from '../design/regions.ts'
import type { WrittenDesign, WrittenGauges } from '../design/schema.ts'
import { datasetOfFile, slug } from '../design/slug.ts'
import { UNPUBLISHED, withDesignPack } from '../marketplace/design.ts'
import { DEFAULT_GAP_DAYS } from './feed-words.ts'
import { findIndexRecipe } from './index-source.ts'
import { lookUp } from './language.ts'
import { hasFourthReader } from './model-version.ts'
import { compile } from './rule.ts'
import { EXPRESSION, type Reader } from './schema.ts'

type Priced = Pick<Report, 'design' | 'source' | 'readers'>

const DEFAULT_LASTING_MINUTES = 60

export const lastingMinutes = ({ metric, lastsMinutes = DEFAULT_LASTING_MINUTES }: WrittenGauges): number =>
  metric === 'level' ? lastsMinutes : 0

/** @throws NexusError `wrong-source`, `unknown-source`, `bad-param` */
export function phaseSource(builtIn: Catalogue, priced: Priced, phase: DesignPhase): FeedDataset {
  const ofRails = findIndexRecipe(priced.design, phase)
  if (ofRails) return { adapter: ofRails.adapter, dataset: ofRails.dataset, options: ofRails.options }
  const catalogue = withDesignPack(builtIn, priced.design.written.pack)
  requireSeasonOnly(priced.design, phase)
  const sources = [...compile(phase.params).variables.keys()].map(name => [
    name,
    ownTableSource(catalogue, priced, name) ?? {
      ...mainSource(catalogue, priced, name),
      fallback: fallbackSource(catalogue, priced, name),
    },
  ])
  return variablesSource(Object.fromEntries(sources))
}

/** Operators read gauges for the season only, so an index on their other years could never pay. */
function requireSeasonOnly({ gauges, sheet }: Design, { name, params }: DesignPhase): void {
  if (!gauges) return
  const ofOtherYears = listNodes(compile(params).root).filter(readsOtherYears).flatMap(listVariables)
  if (ofOtherYears.some(variable => sheet?.variables[variable]?.quantity === gauges.metric))
    throw inputError(
      'wrong-source',
      `${name}: normal, years and spi cannot read gauges. Write the normal into the index as a number`,
    )
}

/** Undefined for a variable of the design's own history. */
function ownTableSource(catalogue: Catalogue, { design, readers }: Priced, name: string): VariableSource | undefined {
  const table = lookUp(design.written.tables ?? {}, name)
  if (table === undefined) return undefined
  const { feed, history, coordinates = design.written.coordinates } = table
  const written = { ...design.written, coordinates, feed: feed && { variable: name, ...feed } }
  const bound = feedOfDesign(catalogue, { ...design, written })
  if (bound) return atSite(bound, design, readers?.[name])
  return tableSource(readers?.[name], datasetOfFile(`${history}`))
}

/** Where operators read a variable of the design's own history. */
export function mainSource(catalogue: Catalogue, { design, source, readers }: Priced, name: string): VariableSource {
  const { gauges, written, sheet } = design
  const dataset = written.pack?.dataset ?? slug(source.replace(/\.[^.]*$/, ''))
  if (gauges && sheet?.variables[name]?.quantity === gauges.metric) {
    const { register, sites, metric } = gauges
    const lasting = metric === 'level' && { lastsMinutes: lastingMinutes(gauges) }
    return { adapter: 'stations', dataset, options: { register, sites: sites.join(), metric, ...lasting } }
  }
  // Operators know a dataset either as gauges or as a table.
  return (
    bindNamed(catalogue, { design, readers }, written.feed, name) ??
    tableSource(readers?.[name], gauges ? `${dataset}-table` : dataset)
  )
}

function fallbackSource(catalogue: Catalogue, { design, readers }: Priced, name: string): VariableSource | undefined {
  const { fallback, written } = design
  const reader = readers?.[`${name}-fallback`]
  if (fallback === null || (fallback.history !== null && reader === undefined)) return undefined
  const { source } = fallback
  const isService = namedSources(catalogue).some(({ id, options }) => id === source && options['address'] !== undefined)
  const feed = written.fallback?.feed ?? (isService ? { source } : undefined)
  if (feed === undefined) {
    const own = tableSource(reader ?? readers?.[name], slug(source))
    if (reader) return own
    // Another publisher may write its numbers in another way.
    const { decimalMark: _, ...shared } = own.options
    return { ...own, options: { ...shared, ...written.fallback?.settings } }
  }
  const { variables } = namedSource(catalogue, `${feed.source}`).service
  return 'variable' in feed || Object.hasOwn(variables, name)
    ? bindNamed(catalogue, { design, readers }, feed, name)
    : undefined
}

function tableSource(reader: Reader | undefined, dataset: string): VariableSource {
  if (reader === undefined) throw new Error(`no reader of ${dataset} is known`)
  // Until when the history has all events says nothing of the season that is sold.
  const lasting = Object.entries(reader.options).filter(([name]) => !['from', 'to', 'completeUntil'].includes(name))
  return { adapter: reader.adapter, dataset, options: Object.fromEntries(lasting) }
}

function bindNamed(
  catalogue: Catalogue,
  { design, readers }: { design: Design; readers: Priced['readers'] },
  feed: WrittenDesign['feed'],
  variable: string,
) {
  if (feed === undefined) return undefined
  const served = Object.keys(design.sheet?.variables ?? {}).filter(name => !lookUp(design.written.tables ?? {}, name))
  if ('variable' in feed && served.length > 1)
    throw inputError('wrong-source', 'feed: remove "variable", and name each variable of the design as the source does')
  const bound = feedOfDesign(catalogue, { ...design, written: { ...design.written, feed: { variable, ...feed } } })
  return bound ? atSite(bound, design, readers?.[variable]) : undefined
}

/** A publisher of tracks is read at the site at which the history was. Any other source stays as it is. @throws NexusError `wrong-source` */
function atSite(
  { adapter, dataset, options }: FeedDataset,
  design: Design,
  history: Reader | undefined,
): VariableSource {
  if (adapter !== TRACKS) return { adapter, dataset, options }
  if (!hasFourthReader(design.versions))
    throw inputError(
      'wrong-source',
      `${dataset} needs a newer reader: write "variables": "4.0.0" in the sources of "versions"`,
    )
  if (history?.adapter !== TRACKS)
    throw inputError(
      'wrong-source',
      `${dataset} gives tracks, so the history must be tracks too: give the design points, a circle or a box`,
    )
  const site = Object.entries(history.options).filter(([name]) => name === 'at' || TRACK_REGION.includes(name))
  return { adapter, dataset, options: { ...options, ...Object.fromEntries(site) } }
}

/** A publisher may be so much later than usual before its values count as gaps. */
const SPARE_DAYS = 14
const MAX_GAP_DAYS = 150
/** Statistics offices and storm archives publish months after the season. */
const SLOW_CALENDARS = ['year', 'event']

/** How long a phase waits for missing values. @throws NexusError `wrong-source` if its source is slower than that */
export function chooseGapDays(
  catalogue: Catalogue,
  { design, fallback }: Pick<Report, 'design' | 'fallback'>,
  { params }: DesignPhase,
  source: FeedDataset,
): number {
  const delaySeconds = sourceDelaySeconds(withDesignPack(catalogue, design.written.pack), {
    model: EXPRESSION,
    modelVersion: '',
    modelCodeHash: UNPUBLISHED,
    params,
    source: { ...source, codeHash: UNPUBLISHED },
    datasetVersion: editionWithGrids('any', design.grid ?? null, fallback?.grid ?? null),
    decimals: 0,
    uncertainty: null,
  })
  const delayDays = Math.ceil(delaySeconds / DAY)
  const isSlow = [...compile(params).variables.values()].some(({ calendar }) => SLOW_CALENDARS.includes(calendar))
  const usual = isSlow ? MAX_GAP_DAYS : Math.min(MAX_GAP_DAYS, Math.max(DEFAULT_GAP_DAYS, delayDays + SPARE_DAYS))
  const days = design.sheet?.gaps.waitDays ?? usual
  if (days > delayDays) return days
  throw inputError(
    'wrong-source',
    `the values of ${source.dataset} are final ${delayDays} days late, and count as gaps after ${days}: raise "waitDays" in "gaps", up to ${MAX_GAP_DAYS}, or choose a quicker source`,
  )
}
