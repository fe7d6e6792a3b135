/** Follows an answer that comes in pages to its end. */
import { sha256Hex } from '@nexus/kit/canonical'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import type { Document } from './http.ts'
import type { Paging } from './service.ts'

/** Each page is an input of a pack, and an operator's receipt lists them all. */
export const MAX_PAGES = 100
const WARNING_PAGES = 80

/** The most pages that one answer among these inputs has. */
export const countPages = (inputs: readonly { name: string }[]): number =>
  Math.max(1, ...inputs.map(({ name }) => Number(/\.page-(\d+)/.exec(name)?.[1] ?? 1)))

/** Undefined while an answer is far from the limit. */
export function describeManyPages(pages: number): string | undefined {
  if (pages > MAX_PAGES) return `its API answers in more than ${MAX_PAGES} pages, so no period is measured`
  if (pages < WARNING_PAGES) return undefined
  return `its API answers in ${pages} pages, and no period is measured once it has more than ${MAX_PAGES}`
}

interface PagingOptions {
  /** It is the adapter's: covers that were sold on an earlier one must read the same rows as before. */
  followsLinks?: boolean | undefined
  /** Whether the later pages are not needed. */
  isEnough?: ((pages: readonly Document[]) => boolean) | undefined
}

interface Page {
  next: string | null
  /** On this page, and on all pages; null where the page does not say. */
  rows: number | null
  total: number | null
}
/** Null: the document is no page of this kind. */
type PageReader = (json: unknown, url: string, link?: string) => Page | null

const at = (json: unknown, path: string): unknown =>
  path.split('.').reduce((value, key) => (value as Record<string, unknown> | null | undefined)?.[key], json)
const listAt = (json: unknown, path: string): unknown[] | null => {
  const list = at(json, path)
  return Array.isArray(list) ? list : null
}
const numberAt = (json: unknown, path: string): number | null => {
  const number = at(json, path)
  return typeof number === 'number' ? number : null
}

/** Leaves the other parameters as they are written. */
function withParam(address: string, name: string, value: number): string {
  const url = new URL(address)
  const others = url.search.split(/^\?|&/).filter(pair => pair !== '' && !pair.startsWith(`${name}=`))
  url.search = [...others, `${name}=${value}`].join('&')
  return url.href
}

function nextLink(links: unknown[] | null, relation: string, address: string): string | null {
  const all = links?.filter(link => at(link, relation) === 'next') ?? []
  const link = all.find(one => /json/.test(`${at(one, 'type')}`)) ?? all[0]
  if (link === undefined) return null
  const url = at(link, address)
  return typeof url === 'string' ? url : '' // which leads to the same page, and is refused
}

const offsetAfter = (url: string, param: string, rows: number): string =>
  withParam(url, param, Number(new URL(url).searchParams.get(param)) + rows)

/** `search.mode` is optional, and a remark of the server is no match without it either. */
const isMatch = (entry: unknown): boolean =>
  (at(entry, 'search.mode') ?? 'match') === 'match' && at(entry, 'resource.resourceType') !== 'OperationOutcome'

/** `total` counts only the entries that match the search. A page without entries can have a next one. */
const fhir: PageReader = json => {
  if (at(json, 'resourceType') !== 'Bundle') return null
  const rows = listAt(json, 'entry')?.filter(isMatch).length ?? 0
  return { next: nextLink(listAt(json, 'link'), 'relation', 'url'), rows, total: numberAt(json, 'total') }
}

/** A page that returns nothing is the last, whatever it links to: the USGS's own client stops there. */
const ogc: PageReader = json => {
  const [links, features] = [listAt(json, 'links'), listAt(json, 'features')]
  if (features === null && numberAt(json, 'numberReturned') === null) return null
  const rows = features?.length ?? numberAt(json, 'numberReturned')
  const next = numberAt(json, 'numberReturned') === 0 ? null : nextLink(links, 'rel', 'href')
  return { next, rows, total: numberAt(json, 'numberMatched') }
}

/** As GeoJSON, it has the flag under `properties`. */
const arcgis: PageReader = (json, url) => {
  const rows = listAt(json, 'features')?.length
  if (rows === undefined) return null
  const isMore = (at(json, 'exceededTransferLimit') ?? at(json, 'properties.exceededTransferLimit')) === true
  return { next: isMore ? offsetAfter(url, 'resultOffset', rows) : null, rows, total: null }
}

/** Its `nextPage` is not used: behind a proxy it names the inner host. Analytics have their pager in `metaData`. */
const dhis2: PageReader = (json, url) => {
  const pager = at(json, 'pager') ?? at(json, 'metaData.pager')
  const page = numberAt(pager, 'page')
  if (page === null) return null
  const isMore =
    page < (numberAt(pager, 'pageCount') ?? 0) || at(pager, 'isLastPage') === false || Boolean(at(pager, 'nextPage'))
  const rows = listAt(json, 'rows')?.length ?? null
  return { next: isMore ? withParam(url, 'page', page + 1) : null, rows, total: numberAt(pager, 'total') }
}

const described =
  (paging: Paging): PageReader =>
  (json, url) => {
    if (paging.kind === 'link') {
      const links = listAt(json, paging.links)
      if (numberAt(json, 'numberReturned') === 0) return { next: null, rows: 0, total: null }
      return links && { next: nextLink(links, paging.relation, paging.url), rows: null, total: null }
    }
    const rows = listAt(json, paging.rows)?.length
    if (rows === undefined) return null
    return { next: at(json, paging.more) === true ? offsetAfter(url, paging.param, rows) : null, rows, total: null }
  }

/** Where Django REST framework, Laravel, JSON:API, HAL, OData and others write the address of the next page. */
const NEXT_NAMES = [
  'next',
  'next_url',
  'nextUrl',
  'next_page',
  'nextPage',
  'next_page_url',
  'nextLink',
  '@odata.nextLink',
]
const ABOUT_PAGES = ['links', '_links', 'meta', 'paging', 'pagination', 'info']

/** A cursor or a page's number is no address. The parser refuses an answer that goes on in such a way. */
const nextInBody: PageReader = json => {
  if (json === null) return null
  const holders = [json, ...ABOUT_PAGES.map(name => at(json, name))]
  const links = holders.flatMap(holder => Object.entries(holder ?? {}).filter(([name]) => NEXT_NAMES.includes(name)))
  const next = links.map(([, link]) => at(link, 'href') ?? link).find(link => /^(?:https?:\/\/|[/?])/.test(`${link}`))
  return { next: typeof next === 'string' ? next : null, rows: null, total: null }
}

/** RFC 8288: `<https://api.example/rows?page=2>; rel="next"`, among other links. */
const nextInHeader: PageReader = (_, __, link = '') => {
  const isNext = (parameters: string) => {
    const [, quoted, bare] = /;\s*rel\s*=\s*(?:"([^"]*)"|([^\s;,]+))/i.exec(parameters) ?? []
    return (quoted ?? bare ?? '').toLowerCase().split(' ').includes('next')
  }
  const next = [...link.matchAll(/<([^<>]*)>([^<]*)/g)].find(([, , parameters = '']) => isNext(parameters))
  return { next: next?.[1] ?? null, rows: null, total: null }
}

function jsonOf({ bytes }: Document): unknown {
  if (!/^\s*\{/.test(new TextDecoder().decode(bytes.subarray(0, 256)))) return null
  try {
    return JSON.parse(new TextDecoder().decode(bytes))
  } catch {
    return null
  }
}

/**
 * All pages of an answer that are needed, or none. A document that names no next page is the only one.
 * @throws NexusError `source-refused`, `too-many-pages`; `source-unavailable` if a page fails or the pages do not add up
 */
export async function allPages(
  first: Document,
  get: (url: string) => Promise<Document>,
  paging?: Paging,
  /** A mirror passes on the publisher's links. */
  relink = (url: string) => url,
  { followsLinks = false, isEnough }: PagingOptions = {},
): Promise<readonly Document[]> {
  const json = jsonOf(first)
  const linked = followsLinks && numberAt(json, 'numberReturned') !== 0 ? [nextInBody, nextInHeader] : []
  const read = [fhir, ogc, arcgis, dhis2, ...(paging ? [described(paging)] : []), ...linked].find(
    reader => typeof reader(json, first.url, first.link)?.next === 'string',
  )
  if (read === undefined) return [first]
  const details = { url: first.url }
  const incomplete = (why: string, more = {}) =>
    tryAgainError('source-unavailable', `${first.url} gave an incomplete answer: ${why}`, { ...details, ...more })
  const documents: Document[] = []
  const pages: Page[] = []
  const seen = new Set<string>()
  for (let document = first; ;) {
    const page = read(jsonOf(document), document.url, document.link)
    if (page === null) throw incomplete(`page ${pages.length + 1} is not a page of data`)
    documents.push(document)
    pages.push(page)
    const hash = sha256Hex(document.bytes)
    const next = page.next === null ? null : onSameServer(relink(page.next), document.url)
    if (seen.has(hash) || (next !== null && documents.some(({ url }) => url === next)))
      throw inputError('source-refused', `${first.url} repeats a page after page ${pages.length}`, details)
    seen.add(hash)
    if (next === null) break
    if (isEnough?.(documents)) return documents
    if (pages.length === MAX_PAGES) {
      const message = `${first.url} has more than ${MAX_PAGES} pages: ask for larger pages, or for fewer rows`
      throw inputError('too-many-pages', message, details)
    }
    document = await get(next).catch((error: unknown) => {
      if (!(error instanceof NexusError) || !error.code.startsWith('source-')) throw error
      // Without its status: a search that has expired halfway is not a document that is gone.
      const { retryAfterSeconds } = error.details
      throw incomplete(`page ${pages.length + 1}: ${error.message}`, { retryAfterSeconds })
    })
  }
  // Some servers count the rest from their cursor, so only the first total is that of all pages.
  const total = pages[0]?.total ?? null
  const rows = pages.reduce((sum, page) => sum + (page.rows ?? Number.NaN), 0)
  if (total !== null && !Number.isNaN(rows) && rows !== total)
    throw incomplete(`its ${pages.length} pages have ${rows} rows, and the first announced ${total}`)
  return documents
}

/** A server behind a proxy often writes `http:` into its links. */
function onSameServer(link: string, current: string): string {
  const [next, here] = [URL.parse(link, current), new URL(current)]
  if (next?.protocol === 'http:' && next.host === here.host) next.protocol = here.protocol
  if (next?.origin === here.origin && next.username === '' && next.password === '') return next.href
  const message = `${current} has its next page on another server, ${next?.host ?? 'without a valid address'}`
  throw inputError('source-refused', message, { url: current })
}
