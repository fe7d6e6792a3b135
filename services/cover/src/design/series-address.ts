import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { parseInputs } from '@nexus/evidence/packs/compute'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { NexusError } from '@nexus/kit/errors'
import type { Observation, Params } from '@nexus/kit/observation'
import { isLoginParameter } from '@nexus/kit/url-keys'
import { spanOf } from '../../../../oracles/models/series/periods.ts'
import { formatDay, parseDay, SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import type { SourceRequest } from '../../../../oracles/sources/request.ts'
import { request } from '../../../../oracles/sources/series/request.ts'

/** A day in an address, with or without hyphens; not the digits of a coordinate or of a longer number. */
const DATE_IN_ADDRESS = /(?<![\d.])((?:19|20)\d\d)(-?)(\d\d)\2(\d\d)(?!\d|\.\d)/g

/** ArcGIS takes JSON in its query. Escaped, its braces are no placeholders. */
const withoutOtherBraces = (address: string): string =>
  address.replace(/\{[a-z-]+\}|[{}]/g, text => (text.length > 1 ? text : encodeURIComponent(text)))

/** Asks for a sample as operators ask. `{first}` and `{last}` become the year that ended a week ago. @throws NexusError */
export function sampleRequest(address: string, nowSeconds: number): SourceRequest {
  const to = (Math.floor(nowSeconds / SECONDS_PER_DAY) - 7) * SECONDS_PER_DAY
  const window = { from: to - 365 * SECONDS_PER_DAY, to }
  try {
    return request({ params: {}, options: {}, window, baseUrl: withoutOtherBraces(address) })
  } catch (error) {
    throw refusalAsInputError(error)
  }
}

/** The address for a feed. */
export interface FeedAddress {
  address: string
  /** What operators list: the folder of the address. */
  baseUrl: string
  hasDays: boolean
  /** The parameter with a login that was taken out of it, since terms are public. */
  secret: string | null
}

/**
 * Makes the address of a sample one for any window: its two days become `{first}` and `{last}`. Open-Meteo's gets them if it has none.
 * Any other stays as it is.
 */
export function feedAddress(url: string, sample: Uint8Array): FeedAddress {
  const [path = '', query = ''] = withoutOtherBraces(url)
    .replace(/#.*$/s, '')
    .split(/\?(.*)/s)
  const nameOf = (pair: string) => pair.split('=')[0] ?? ''
  const all = query.split('&').filter(pair => pair !== '')
  const secret = all.map(nameOf).find(isLoginParameter) ?? null
  const pairs = all.filter(pair => !isLoginParameter(nameOf(pair)))
  const join = (kept: readonly string[]) => (kept.length === 0 ? path : `${path}?${kept.join('&')}`)
  const address = withPlaceholders(join(pairs))
  const isOpenMeteo = /utc_offset_seconds/.test(new TextDecoder().decode(sample.subarray(0, 1_000)))
  const baseUrl = new URL('.', address.replace(/\{.*/s, '')).href
  if (address.includes('{') || !isOpenMeteo) return { address, baseUrl, hasDays: address.includes('{'), secret }
  const timeless = pairs.filter(pair => !/^(?:(?:past|forecast)_(?:days|hours)|(?:start|end)_date)$/.test(nameOf(pair)))
  return { address: join([...timeless, 'start_date={first}', 'end_date={last}']), baseUrl, hasDays: true, secret }
}

function withPlaceholders(address: string): string {
  // an escape such as %20 or %2F may stand right before a day
  const plain = address.replace(/%[\dA-F]{2}/gi, '___')
  const days = [...plain.matchAll(DATE_IN_ADDRESS)].flatMap(({ 0: text, 1: year, 3: month, 4: day, index }) => {
    const position = parseDay(`${year}-${month}-${day}`)
    return position === null ? [] : [{ text, index, position }]
  })
  const [early, late] = days.toSorted((a, b) => a.position - b.position)
  if (days.length !== 2 || early === undefined || late === undefined) return address
  // "before 1 July", and midnight of 1 July, both end with June
  const isExclusive =
    /(?:=lt|before=|(?:<|%3C)(?:%20|\+|%27|'|date|timestamp)*)$/i.test(address.slice(0, late.index)) ||
    /^T00(?::|%3A)00/i.test(address.slice(late.index + late.text.length))
  return days.reduceRight((text, day) => {
    const word = day === early ? 'first' : isExclusive ? 'end' : 'last'
    const placeholder = `{${word}${day.text.includes('-') ? '' : '-compact'}}`
    return text.slice(0, day.index) + placeholder + text.slice(day.index + day.text.length)
  }, address)
}

/** What an operator got for the last days of a sample. */
export interface Trial {
  from: string
  /** The last day. */
  to: string
  /** Null if it got the values of the sample. */
  problem: string | null
}

interface TrialInput {
  catalogue: Catalogue
  /** With `address`. */
  options: Params
  baseUrl: string
  sample: readonly Observation[]
  clock: { nowSeconds(): number }
}

/** Fetches the last three times of a sample by the operators' own code, and compares the values. */
export async function tryAddress({ catalogue, options, baseUrl, sample, clock }: TrialInput): Promise<Trial> {
  const known = sample.filter(({ value }) => value !== null)
  const times = [...new Set(known.map(({ time }) => time))].slice(-3)
  const wanted = known.filter(({ time }) => times.includes(time))
  const [first = 0, last = 0] = [times[0], times.at(-1)].map(time =>
    time === undefined ? 0 : Math.floor(spanOf(time).from / SECONDS_PER_DAY),
  )
  const days = { from: formatDay(first), to: formatDay(last) }
  if (times.length === 0) return { ...days, problem: 'the sample has no value to compare with' }
  const window = { from: first * SECONDS_PER_DAY, to: (last + 1) * SECONDS_PER_DAY }
  const feed = feedSpecFor({
    catalogue,
    model: 'series',
    params: { by: 'value' },
    adapter: 'series',
    dataset: 'sample',
    datasetVersion: 'sample',
    options,
    uncertainty: null,
  })
  try {
    const access = { kind: 'http', baseUrl, licence: 'unknown' } as const
    const { inputs } = await obtainSource({ catalogue, feed, window, clock, access })
    const { dataset } = await parseInputs({ source: catalogue.source('series'), options: feed.source.options, inputs })
    const got = new Map(dataset.observations.map(({ id, value }) => [id, value]))
    const other = wanted.find(({ id, value }) => Number(got.get(id) ?? Number.NaN) !== Number(value))
    const problem =
      other && `it gives ${got.get(other.id) ?? 'no value'} for ${other.id}, and the sample has ${other.value}`
    return { ...days, problem: problem ?? null }
  } catch (error) {
    if (error instanceof NexusError) return { ...days, problem: error.message }
    throw error
  }
}
