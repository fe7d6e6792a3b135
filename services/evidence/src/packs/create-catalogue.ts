import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { ModelModule, Params, ParserModule } from '@nexus/kit/observation'
import type { RequestModule } from '../../../../oracles/sources/request.ts'
import type { CodeFile } from './closure.ts'
import type { CutGrid } from './grid-request.ts'
import type { DatasetEntry, JsonSchema, ModelEntry, PackManifest, SourceEntry } from './manifest.ts'

/** The code that makes an index, and the hash that binds it. */
export interface CatalogueModel {
  id: string
  version: string
  title: string
  unit: string
  decimals: number
  codeHash: Hex
  codeFiles: readonly CodeFile[]
  /** Relative to `code/` of an evidence pack, such as `models/spi/index.ts`. */
  entry: string
  defaultParams: Params
  paramSchema: JsonSchema
  /** A mistake of this version that the newest does not make; null if none is known. */
  mistake: string | null
  /** Defaults filled in, types as the schema wants them. @throws NexusError `bad-param` */
  normaliseParams(params: Readonly<Record<string, unknown>>): Params
  load(): Promise<ModelModule>
}

export interface CatalogueSource {
  adapter: string
  version: string
  title: string
  mediaType: string
  /** Of a file name, with its point. */
  extension: string
  codeHash: Hex
  codeFiles: readonly CodeFile[]
  entry: string
  /** How long after a window the source may still add to its answer. */
  settlesAfterSeconds: number
  /** As that of a model. */
  mistake: string | null
  optionSchema: JsonSchema
  normaliseOptions(options: Readonly<Record<string, unknown>>): Params
  load(): Promise<ParserModule>
  loadRequest(): Promise<RequestModule>
}

export interface Catalogue {
  packs(): readonly PackManifest[]
  models(): readonly CatalogueModel[]
  /** @throws NexusError `unknown-model` */
  model(id: string, version?: string): CatalogueModel
  sources(): readonly CatalogueSource[]
  /** The newest version, or the one with this code hash where the catalogue has it. @throws NexusError `unknown-source` */
  source(adapter: string, codeHash?: string): CatalogueSource
  datasets(): readonly DatasetEntry[]
  /** @throws NexusError `unknown-dataset` */
  dataset(id: string): DatasetEntry
  /** A file of a pack, such as terms or playbook. */
  packFile(packId: string, path: string): string
  /** Only in a service that can read the published grids. */
  cutGrid?: CutGrid
}

/** The code of a model or parser. It has the hash that its pack says. */
interface Code<Module> {
  files(): readonly CodeFile[]
  load(): Promise<Module>
}

/** Where a catalogue gets its code: from disk (catalogue.ts), or from a bundle. */
export interface CataloguePlatform {
  model(entry: ModelEntry): Code<ModelModule>
  source(entry: SourceEntry): Code<ParserModule> & Pick<CatalogueSource, 'loadRequest'>
  /** Checks values against a schema, and fills in its defaults. @throws NexusError `bad-param` */
  normalise(schema: JsonSchema, values: Readonly<Record<string, unknown>>, what: string): Params
  packFile: Catalogue['packFile']
}

export function createCatalogue(packs: readonly PackManifest[], platform: CataloguePlatform): Catalogue {
  const models = unique(
    packs.flatMap(pack => pack.models),
    entry => `${entry.id}@${entry.version}`,
  )
  const sources = unique(
    packs.flatMap(pack => pack.sources),
    entry => `${entry.adapter}@${versionOf(entry)}`,
  )
  const datasets = unique(
    packs.flatMap(pack => pack.datasets),
    entry => entry.id,
  )
  const modelOf = memoise((entry: ModelEntry) => toModel(entry, platform))
  const sourceOf = memoise((entry: SourceEntry) => toSource(entry, platform))
  const listModels = memoise((entries: typeof models) => entries.map(modelOf))
  const listSources = memoise((entries: typeof sources) => entries.map(sourceOf))
  // Newest first. A back-test asks several times for each place.
  const modelVersions = Map.groupBy(
    models.toSorted((a, b) => compareVersions(b.version, a.version)),
    ({ id }) => id,
  )
  const sourceVersions = Map.groupBy(
    sources.toSorted((a, b) => compareVersions(versionOf(b), versionOf(a))),
    ({ adapter }) => adapter,
  )

  return {
    packs: () => packs,
    models: () => [...listModels(models)],
    model(id, version) {
      const entry = modelVersions.get(id)?.find(known => version === undefined || known.version === version)
      if (entry === undefined) {
        const known = models.map(one => `${one.id}@${one.version}`)
        const choices = version === undefined ? [...new Set(models.map(one => one.id))] : known
        const asked = version === undefined ? id : `${id}@${version}`
        throw inputError('unknown-model', `unknown model "${asked}"; use one of: ${choices.join(', ')}`, { known })
      }
      return modelOf(entry)
    },
    sources: () => [...listSources(sources)],
    source(adapter, codeHash) {
      const versions = sourceVersions.get(adapter) ?? []
      const entry = versions.find(known => known.codeHash === codeHash) ?? versions[0]
      if (entry === undefined) {
        const known = [...new Set(sources.map(one => one.adapter))]
        throw inputError('unknown-source', `unknown source adapter "${adapter}"; use one of: ${known.join(', ')}`, {
          known,
        })
      }
      return sourceOf(entry)
    },
    datasets: () => datasets,
    dataset(id) {
      const entry = datasets.find(known => known.id === id)
      if (entry === undefined)
        throw inputError('unknown-dataset', `there is no dataset "${id}"`, { known: datasets.map(known => known.id) })
      return entry
    },
    packFile: platform.packFile,
  }
}

/** Sources had no versions at first: one without is 1.0.0. */
export const versionOf = (entry: SourceEntry): string => entry.version ?? '1.0.0'

function toModel(entry: ModelEntry, platform: CataloguePlatform): CatalogueModel {
  const code = platform.model(entry)
  return {
    id: entry.id,
    version: entry.version,
    title: entry.title,
    unit: entry.unit,
    decimals: entry.decimals,
    codeHash: entry.codeHash,
    get codeFiles() {
      return code.files()
    },
    entry: entry.entry,
    defaultParams: defaultsOf(entry.params),
    paramSchema: entry.params,
    mistake: entry.mistake ?? null,
    normaliseParams: params => platform.normalise(entry.params, params, `parameters of ${entry.id}`),
    async load() {
      const module = await code.load()
      if (module.id !== entry.id || module.version !== entry.version)
        throw inputError(
          'bad-manifest',
          `${entry.entry} is ${module.id} ${module.version}, not ${entry.id} ${entry.version}`,
        )
      return module
    },
  }
}

function toSource(entry: SourceEntry, platform: CataloguePlatform): CatalogueSource {
  const code = platform.source(entry)
  return {
    adapter: entry.adapter,
    version: versionOf(entry),
    title: entry.title,
    settlesAfterSeconds: (entry.settlesAfterHours ?? 0) * 3600,
    mistake: entry.mistake ?? null,
    mediaType: entry.mediaType,
    extension: entry.extension,
    codeHash: entry.codeHash,
    get codeFiles() {
      return code.files()
    },
    entry: entry.parse,
    optionSchema: entry.options,
    normaliseOptions: options => platform.normalise(entry.options, options, `options of ${entry.adapter}`),
    load: code.load,
    loadRequest: code.loadRequest,
  }
}

const defaultsOf = (schema: JsonSchema): Params =>
  Object.fromEntries(
    Object.entries(schema.properties ?? {})
      .filter(([, property]) => 'default' in property)
      .map(([name, property]) => [name, property['default'] as string | number | boolean | null]),
  )

function unique<T>(entries: readonly T[], key: (entry: T) => string): T[] {
  const seen = new Map<string, T>()
  for (const entry of entries) {
    const known = seen.get(key(entry))
    if (known !== undefined && JSON.stringify(known) !== JSON.stringify(entry))
      throw inputError('bad-manifest', `two packs describe ${key(entry)} differently`)
    seen.set(key(entry), entry)
  }
  return [...seen.values()]
}

function memoise<K, V>(make: (key: K) => V): (key: K) => V {
  const made = new Map<K, V>()
  return key => {
    const known = made.get(key) ?? make(key)
    made.set(key, known)
    return known
  }
}

function compareVersions(a: string, b: string): number {
  const [x, y] = [a, b].map(version => version.split('.').map(Number))
  for (let i = 0; i < 3; i++) {
    const difference = (x?.[i] ?? 0) - (y?.[i] ?? 0)
    if (difference !== 0) return difference
  }
  return 0
}
