import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { variablesSource } from '@nexus/evidence/packs/feed-sources'
import { readSettings } from '@nexus/evidence/packs/index-run'
import { canonicalJson } from '@nexus/kit/canonical'
import type { Params } from '@nexus/kit/observation'
import { refusal } from '@nexus/kit/refusal'
import { orByInput } from '@nexus/kit/remedies'
import type { Report } from '../backtest/report.ts'
import { withDesignPack } from '../marketplace/design.ts'
import { mainSource } from '../sheet/sources.ts'
import { slug } from './slug.ts'

/** Reads a table of a station, and one of its fallback. */
const WITH_FALLBACK = 'csv-or-fallback'

/**
 * How operators read the data of a cover: those of the station, and of its fallback if the design has one.
 * @throws NexusError `fallback` if the two cannot be read together
 */
export function feedSource(
  { design, code, station, readers, source: file }: Report,
  catalogue: Catalogue,
): { adapter: string; options: Params } {
  if (readers) {
    const own = Object.entries(readers).filter(
      ([name]) => design.sheet?.variables[name] && !design.written.tables?.[name],
    )
    // A source on a server of the user's choice has that server in its name.
    const datasetOf = (name: string) =>
      mainSource(withDesignPack(catalogue, design.written.pack), { design, readers, source: file }, name).dataset
    const { adapter, options } = variablesSource(
      Object.fromEntries(own.map(([name, reader]) => [name, { ...reader, dataset: datasetOf(name) }])),
    )
    return { adapter, options }
  }
  const { fallback, gauges } = design
  const model = catalogue.model(code.model.id, code.model.version)
  const source = catalogue.source(code.source.adapter, code.source.codeHash)
  if (gauges !== null)
    return {
      adapter: 'stations',
      options: { register: gauges.register, metric: gauges.metric, sites: gauges.sites.join() },
    }
  // a table without stations passes over this option; a series has its place in `where`
  const hasStations = Object.hasOwn(source.optionSchema.properties ?? {}, 'station')
  const ofStation = station === null || !hasStations ? {} : { station }
  // from when until when the history has all events says nothing of the season that is sold
  const { from: _, to: __, ...lasting } = code.options
  const options = { ...lasting, ...ofStation }
  if (fallback === null) return { adapter: source.adapter, options }
  const refuse = (problem: string) =>
    refusal('fallback', `${fallback.source} cannot stand in on chain: ${problem}`, {}, [
      orByInput(
        'add',
        'withoutFallback',
        `: then nothing is paid if the station misses more than ${design.maxMissingDays} days`,
      ),
    ])
  if (source.adapter !== 'csv' || !Object.hasOwn(model.paramSchema.properties ?? {}, 'fallbackAfterDays'))
    throw refuse('this works for tables of rain by day, and indexes of rain')
  const ofFallback = source.normaliseOptions(readSettings(fallback.settings, model, source).options)
  if (canonicalJson({ ...ofFallback, station: null }) !== canonicalJson({ ...options, station: null }))
    throw refuse(
      'operators read both tables with the same settings, so save them in the same form. A table needs no settings if its columns are named date and rain (mm)',
    )
  return { adapter: WITH_FALLBACK, options: { ...options, fallback: slug(fallback.source) } }
}
