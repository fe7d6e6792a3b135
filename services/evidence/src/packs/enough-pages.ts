/** Says when the pages of an API with its newest rows first have passed the time that a window needs. */
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { listDescending } from '../../../../oracles/sources/variables/v5/page-order.ts'
import type { Catalogue } from './catalogue.ts'
import { readableAlone, VARIABLES } from './feed-sources.ts'
import type { Document } from './http.ts'
import { refusalAsInputError } from './refusal.ts'

/** Reads each page with the feed's own parser. @param source of one feed of `splitFeed`. @throws NexusError for wrong options */
export async function loadPageReader(catalogue: Catalogue, source: FeedSpec['source']) {
  const parser = await catalogue.source(source.adapter, source.codeHash).load()
  const parse: (bytes: Uint8Array, options: FeedSpec['source']['options'], name: string) => Dataset = parser.parse
  const { options } = readableAlone(source)
  return (bytes: Uint8Array): Dataset => {
    try {
      return parse(bytes, options, `${source.options['part']}`)
    } catch (error) {
      throw refusalAsInputError(error)
    }
  }
}

/**
 * Pages are enough once they descend, and a whole page lies more than a day before the needed time. That day allows for time zones.
 * @param neededFrom is called only for a source that states `newestFirst`
 * @returns undefined for any other source, all of whose pages are needed
 */
export async function createPageStop(
  catalogue: Catalogue,
  source: FeedSpec['source'],
  neededFrom: () => number,
): Promise<((pages: readonly Document[]) => boolean) | undefined> {
  if (source.adapter !== VARIABLES || `${source.options['newestFirst']}` !== 'true') return undefined
  const readPage = await loadPageReader(catalogue, source)
  const before = neededFrom() - DAY
  const known = new WeakMap<Document, Dataset>()
  function read(page: Document): Dataset {
    const rows = known.get(page) ?? readPage(page.bytes)
    known.set(page, rows)
    return rows
  }
  return pages => (listDescending(pages.map(read))?.at(-1)?.newest ?? before) < before
}
