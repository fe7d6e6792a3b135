import type { Params, Window } from '../types.ts'

/** What a `request.ts` is given: the feed's own words and where to ask. */
export interface SourceRequestInput {
  /** Parameters of the model: where to look. */
  params: Params
  /** Options of the source: which station, which service. */
  options: Params
  window: Window
  /** Instead of the public service: a mirror, a proxy, a test server. */
  baseUrl: string | null
  /** When it is asked, in unix seconds. Some services refuse days that have not come. */
  nowSeconds?: number
  /** The window is a part of what `askedSpan` gave: ask for it as it is. */
  exact?: boolean
}

export interface SourceRequest {
  url: string
  headers: { readonly [name: string]: string }
}

export interface RequestModule {
  request(input: SourceRequestInput): SourceRequest
  /** The time that the index of a window needs, where that is more than the window. */
  askedSpan?(input: SourceRequestInput): Window
  /** Does this answer mean that the window holds more than the service gives at once? Then ask for shorter windows. */
  tooMany?(status: number, body: string): boolean
  /** The parser joins inputs named `NAME[.at-TIME][.page-N].EXT`: the pages of an answer, and answers that were collected over time. */
  readsParts?: boolean
  /** An answer also goes on at the address of its field `next`, or of its header `Link`. Earlier versions never ask for those pages. */
  followsLinks?: boolean
}
