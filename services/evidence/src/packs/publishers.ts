/** How a feed names the publisher of a dataset, and its first address. standards/feed.md has the format. */
import type { FeedSpec } from '@nexus/kit/feed'
import type { FeedDataset } from './feed-sources.ts'

export interface Publisher {
  dataset: string
  name: string
  /** Left out where the options of the source have the address. */
  url?: string | undefined
}

const WORDS = /; dataset=([^\s;]+) publisher=([^\s;]+)(?: address=([^\s;]+))?/g

const encode = (text: string): string => text.replace(/[\s%;]/g, encodeURIComponent)

/** Strangers write feeds, so a broken escape must not throw. */
function decode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

const toWords = ({ dataset, name, url }: Publisher): string =>
  `dataset=${encode(dataset)} publisher=${encode(name)}${url ? ` address=${encode(url)}` : ''}`

/** Returns the `datasetVersion` of a feed. */
export const editionWithPublishers = (edition: string, publishers: readonly Publisher[]): string =>
  [edition, ...publishers.map(toWords).sort()].join('; ')

export function findPublisher({ datasetVersion }: FeedSpec, dataset: string): Publisher | undefined {
  const [, , name, url] = [...datasetVersion.matchAll(WORDS)].find(([, one = '']) => decode(one) === dataset) ?? []
  return name === undefined ? undefined : { dataset, name: decode(name), url: url && decode(url) }
}

export interface TermsAddress {
  url: string
  /** A table is fetched at exactly this address. The address of a service can have placeholders for days. */
  isTable: boolean
}

/** Returns the address at which the terms have a dataset read. Older terms know a table only by its name. */
export function findTermsAddress(feed: FeedSpec, { dataset, options }: FeedDataset): TermsAddress | undefined {
  const { address } = options
  if (typeof address === 'string') return { url: address, isTable: false }
  const url = findPublisher(feed, dataset)?.url
  return url === undefined ? undefined : { url, isTable: true }
}

/** Returns what an operator lists in `alsoAt` to agree to an address: the table itself, or the origin of a service. */
export const toListedAddress = ({ url, isTable }: TermsAddress): string =>
  isTable ? url : `${URL.parse(url)?.origin}/`
