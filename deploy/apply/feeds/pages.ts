/** Finds out whether a new feed's API has its newest rows first, and warns of one that has many pages. */
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import type { NamedInput } from '@nexus/evidence/packs/compute'
import { loadPageReader } from '@nexus/evidence/packs/enough-pages'
import { listDatasets, splitFeed } from '@nexus/evidence/packs/feed-sources'
import { describeManyPages } from '@nexus/evidence/packs/paging'
import type { RepeatRequest } from '@nexus/evidence/scope/repeats'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Params } from '@nexus/kit/observation'
import { tableText } from '../../../oracles/shared/intake/table-text.ts'
import { Refusal } from '../../../oracles/shared/refusal.ts'
import { readTime, timeFields } from '../../../oracles/sources/series/v3/times.ts'
import { openDocument } from '../../../oracles/sources/series/v6/editable.ts'
import { listDescending, showsGaps } from '../../../oracles/sources/variables/v5/page-order.ts'

const REMEDY =
  'Have the API send larger pages or drop old rows, at the same address. Or add the feed under another name, with an address that asks for larger pages, for the newest rows first, or for the days from {first} to {last}'

export function warnOfPages(pages: number): string | undefined {
  const problem = describeManyPages(pages)
  return problem && `${problem}. ${REMEDY}`
}

/** Whether each period takes the same pages: all that its APIs have. */
export const readsAllPages = ({ feed }: Pick<RepeatRequest, 'feed'>): boolean =>
  listDatasets(feed).every(({ options }) => options['newestFirst'] !== 'true' && !`${options['address']}`.includes('{'))

/** @param feed with one address. @param pages of its answer */
export async function isNewestFirst(catalogue: Catalogue, feed: FeedSpec, pages: readonly NamedInput[]) {
  const [{ source } = feed] = splitFeed(feed)
  if (!showsGaps(source.options)) return false
  const [first, second] = pages
  // A young API has one page, and gets more later.
  if (first && !second) return hasDescendingRows(first.bytes, source.options)
  const readPage = await loadPageReader(catalogue, source)
  return listDescending(pages.map(({ bytes }) => readPage(bytes))) !== null
}

/** The parser sorts its rows, so this looks at the document itself. False if its times are not in one field that can be read alone. */
function hasDescendingRows(bytes: Uint8Array, { rows: at = '', time }: Params): boolean {
  const findFields = (names: readonly string[]) => (time ? `${time}`.split(',') : timeFields(names))
  try {
    const layout = { rows: `${at}`, needed: [], isHeader: (names: readonly string[]) => findFields(names) !== null }
    const { names, rows } = openDocument(tableText(bytes), layout).document
    const [field, other] = findFields(names) ?? []
    if (field === undefined || other !== undefined) return false
    const times = rows.map(row => {
      const text = row.cell(field) ?? ''
      return /^\d{10,13}$/.test(text) ? Number(text) : Date.parse(readTime(text, null, 0)?.time ?? '')
    })
    return times.every((own, n) => own <= (times[n - 1] ?? own)) && new Set(times).size > 1
  } catch (error) {
    if (error instanceof Refusal) return false
    throw error
  }
}
