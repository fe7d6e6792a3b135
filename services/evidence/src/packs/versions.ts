/** Decides which version of sealed code reads a stored file. */
import { inputError } from '@nexus/kit/errors'
import { z } from 'zod'
import type { Catalogue } from './create-catalogue.ts'

const byName = z.record(z.string(), z.string().regex(/^\d+\.\d+\.\d+$/, 'a version such as "1.0.0"'))

export const versionsSchema = z
  .strictObject({ models: byName.optional(), sources: byName.optional() })
  .describe('The versions of the models and source adapters that compute it, by their names.')
export type Versions = z.infer<typeof versionsSchema>

/** Whatever a file leaves out has these: the versions of the fourth release, and the first of any later code. Never change them. */
const DEFAULT_VERSIONS: Versions = {
  models: {
    'area-yield': '1.0.0',
    delivered: '1.0.0',
    'dry-spell': '1.2.0',
    expression: '1.0.0',
    'hot-days': '1.0.0',
    learned: '1.0.0',
    median: '1.0.0',
    plan: '2.0.0',
    'quake-max-magnitude': '1.2.0',
    'rain-after-start': '1.1.0',
    'rain-of-normal': '1.1.0',
    'rain-sum': '1.1.0',
    'rain-sum-extreme': '1.2.0',
    'river-level': '1.0.0',
    series: '2.0.0',
    spi: '1.2.0',
    'storm-pressure': '1.1.0',
    uptime: '1.0.0',
  },
  sources: {
    csv: '5.0.0',
    'csv-or-fallback': '3.0.0',
    'ghcn-daily': '2.0.0',
    plan: '2.0.0',
    'river-csv': '3.0.0',
    series: '2.1.0',
    stations: '5.0.0',
    'storm-csv': '2.0.0',
    'temperature-csv': '3.0.0',
    'usgs-geojson': '2.0.0',
    variables: '1.0.0',
    'yield-csv': '3.0.0',
  },
}

/** Where the third release differs from the defaults. */
export const THIRD_RELEASE: Versions = {
  models: { plan: '1.0.0', series: '1.1.0' },
  sources: {
    csv: '4.0.0',
    'csv-or-fallback': '2.0.0',
    plan: '1.0.0',
    'river-csv': '2.0.0',
    series: '1.1.0',
    stations: '4.0.0',
    'temperature-csv': '2.0.0',
    'yield-csv': '2.0.0',
  },
}

/**
 * The catalogue as a stored file sees it: a name gives the file's version, not the newest. An explicit version or code hash still wins.
 * @throws NexusError `unknown-version`
 */
export function withVersions(catalogue: Catalogue, named: Versions = {}): Catalogue {
  const [models, sources] = [catalogue.models(), catalogue.sources()]
  const modelsNamed = (name: string) => models.filter(({ id }) => id === name)
  const sourcesNamed = (name: string) => sources.filter(({ adapter }) => adapter === name)
  requireKnown('model', named.models, modelsNamed)
  requireKnown('source adapter', named.sources, sourcesNamed)
  const isChosen = (kind: keyof Versions, name: string) => (code: { version: string }) =>
    code.version === (named[kind]?.[name] ?? DEFAULT_VERSIONS[kind]?.[name])
  return {
    ...catalogue,
    model: (id, version) => catalogue.model(id, version ?? modelsNamed(id).find(isChosen('models', id))?.version),
    source: (adapter, codeHash) =>
      catalogue.source(adapter, codeHash ?? sourcesNamed(adapter).find(isChosen('sources', adapter))?.codeHash),
  }
}

function requireKnown(kind: string, named: Versions['models'], find: (name: string) => { version: string }[]): void {
  for (const [name, version] of Object.entries(named ?? {})) {
    const known = find(name).map(code => code.version)
    if (known.includes(version)) continue
    const advice = known.length === 0 ? 'correct its name' : `use one of: ${known.join(', ')}`
    throw inputError('unknown-version', `versions: unknown ${kind} ${name} ${version}; upgrade Nexus, or ${advice}`, {
      known,
    })
  }
}

/** What a new file names: the catalogue's current versions of these models and adapters. */
export const currentVersions = (
  catalogue: Catalogue,
  models: readonly string[],
  adapters: readonly string[],
): Versions => ({
  models: Object.fromEntries(models.map(id => [id, catalogue.model(id).version])),
  sources: Object.fromEntries(adapters.map(adapter => [adapter, catalogue.source(adapter).version])),
})
