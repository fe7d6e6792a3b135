import { inputError } from '@nexus/kit/errors'
import type { Catalogue, CatalogueModel } from './catalogue.ts'
import type { NamedInput } from './compute.ts'
import type { SourceEntry } from './manifest.ts'

/** A parser sees so much of a file to tell whether it is one of its own. */
const START_BYTES = 131_072
/** Endings of tables that have no adapter of their own. */
const TABLES = ['.txt', '.tsv', '.tab', '.dat', '.rdb', '.xlsx', '.xlsm', '.xls', '.parquet', '.pq']

/** The adapter that reads a file: of those in the model's own pack the one that recognises it, else by the ending of its name. */
export async function adapterFor(
  catalogue: Catalogue,
  model: CatalogueModel,
  input: NamedInput | undefined,
): Promise<string> {
  const { name, bytes } = input ?? { name: '', bytes: new Uint8Array() }
  const start = bytes.subarray(0, START_BYTES)
  const pack = catalogue.packs().find(({ models }) => models.some(({ id }) => id === model.id))
  for (const adapter of new Set(pack?.sources.map(source => source.adapter))) {
    const parser = await catalogue.source(adapter).load()
    if ('recognises' in parser && typeof parser.recognises === 'function' && parser.recognises(start) === true)
      return adapter
  }
  return adapterOf(catalogue, name, pack?.sources ?? [])
}

/** @param own sources of the model's pack, which come first */
function adapterOf(catalogue: Catalogue, name: string, own: readonly SourceEntry[]): string {
  const ending = (/[^\\/](\.[^.\\/]*)$/.exec(name)?.[1] ?? '').toLowerCase()
  const extension = ending === '.json' ? '.geojson' : TABLES.includes(ending) ? '.csv' : ending
  const source = [...own, ...catalogue.sources()].find(known => known.extension === extension)
  if (source !== undefined) return source.adapter
  const known = [...new Set(catalogue.sources().map(({ adapter, extension }) => `${adapter} (${extension})`))]
  const message = `cannot tell the format of "${name}" from its content or name: choose a source adapter, one of ${known.join(', ')}`
  throw inputError('source-needed', message, { known })
}
