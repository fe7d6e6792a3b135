import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { type NamedInput, type ParseInputs, runCode } from '@nexus/evidence/packs/compute'
import { fallbackOf, PLAN } from '@nexus/evidence/packs/feed-sources'
import { withVersions } from '@nexus/evidence/packs/versions'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { civilFromDays } from '../../../../oracles/shared/calendar.ts'
import { indexPhases, RAIN_MODEL } from '../backtest/history/seasons.ts'
import { seasonDays } from '../backtest/season.ts'
import { TOTAL_DECIMALS } from '../backtest/season-total.ts'
import { EXPRESSION } from '../sheet/schema.ts'

export interface BacktestIndexInput {
  catalogue: Catalogue
  feed: FeedSpec
  window: Window
  inputs: readonly NamedInput[]
  parse: ParseInputs
}

/**
 * The index that a back-test gives for these bytes, as decimal text; null if it gives none. The newest code goes first, so that a
 * mistake of the feed's code shows. Where it gives no index, the back-test runs the code that the feed names.
 * @throws NexusError what the reader or the model refuses
 */
export async function backtestIndex(input: BacktestIndexInput): Promise<string | null> {
  const { catalogue, feed } = input
  const source = catalogue.source(feed.source.adapter, feed.source.codeHash)
  // A term sheet is priced with the code that its feeds name, and its seller is told of that code's faults.
  const newest = feed.model === EXPRESSION ? null : await computeIndex(input)
  const versions = { models: { [feed.model]: feed.modelVersion }, sources: { [source.adapter]: source.version } }
  return newest ?? computeIndex({ ...input, catalogue: withVersions(catalogue, versions) })
}

async function computeIndex(input: BacktestIndexInput): Promise<string | null> {
  const { catalogue, feed, window, parse } = input
  const { source, options, inputs, dataset } = await readAsBacktest(input)
  const { params } = feed
  const model = catalogue.model(feed.model)
  const sold = feed.model === PLAN || feed.model === EXPRESSION ? null : asSeason(window)
  if (sold) {
    const isTotal = model.id === RAIN_MODEL && feed.decimals === TOTAL_DECIMALS
    const about = { file: feed.source.dataset, understood: '', isMissingUnused: false }
    const history = { ...about, dataset, source, options, params, model: isTotal ? null : model }
    const [phase] = await indexPhases(history, [sold], Number(params['maxMissingDays'] ?? 0), [sold.year])
    const x = phase?.[0]?.x ?? null
    if (x !== null) return unscaleDecimal(x, feed.decimals)
  }
  // The back-test of a term sheet is its model's own code.
  // Plans, periods of hours, and models that look beyond the season have no back-test by seasons.
  return (await runCode({ source, options, model, params, window, inputs, parse })).result.index.value
}

/** A back-test reads a station and its fallback as two tables. A rehearsal has only one of them at a time. */
async function readAsBacktest({ catalogue, feed, inputs: all, parse }: BacktestIndexInput) {
  const read = async (adapter: string, options: FeedSpec['source']['options'], inputs: readonly NamedInput[]) => {
    const source = catalogue.source(adapter)
    return { source, options, inputs, dataset: (await parse({ source, options, inputs })).dataset }
  }
  if (fallbackOf(feed) === null) return read(feed.source.adapter, feed.source.options, all)
  const inputs = all.filter(({ bytes }) => bytes.length > 0)
  const { fallback: _, ...options } = feed.source.options
  const { station, ...ofOwnTable } = options
  return read('csv', options, inputs).catch(error => {
    if (station !== undefined && error instanceof NexusError) return read('csv', ofOwnTable, inputs)
    throw error
  })
}

/** Null unless the window is whole days, and at most a year. */
function asSeason({ from, to }: Window) {
  if (from % DAY !== 0 || to % DAY !== 0) return null
  const season = { from: civilFromDays(from / DAY), to: civilFromDays(to / DAY - 1) }
  const { year, end } = seasonDays(season, season.from.year)
  return end * DAY === to ? { season, year } : null
}
