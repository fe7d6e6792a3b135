import { formatDay, SECONDS_PER_DAY } from '../../shared/calendar.ts'
import { excerpt, Refusal } from '../../shared/refusal.ts'
import type { SourceRequest, SourceRequestInput } from '../request.ts'
import { askedSpan } from './asked-span.ts'

export { askedSpan }

export interface SeriesRequestInput extends SourceRequestInput {
  /** The window is a part of what `askedSpan` gave: ask for it as it is. */
  exact?: boolean
}

/**
 * The address that the feed describes, with the days that its index needs, and the day on which a forecast is issued as the window ends.
 * Whoever describes a source may own it, so an operator is asked nothing outside of the address that it has listed for this dataset.
 */
export function request(input: SeriesRequestInput): SourceRequest {
  const { options, window, baseUrl } = input
  if (baseUrl === null)
    throw new Refusal('not-listed', 'list the address of this dataset as its baseUrl: nothing else is asked')
  const template = `${options['address'] ?? baseUrl}`
  // an address with only one of the two names a file, not a range
  const isRange = template.includes('{first') && /\{(?:last|end)/.test(template)
  const { from, to } = isRange && input.exact !== true ? askedSpan(input) : window
  const day = (at: number): string => formatDay(Math.floor(at / SECONDS_PER_DAY))
  const days = { first: day(from), last: day(to - 1), end: day(to - 1 + SECONDS_PER_DAY), issue: day(window.to) }
  const words: { readonly [name: string]: string } = {
    ...days,
    ...Object.fromEntries(Object.entries(days).map(([name, text]) => [`${name}-compact`, text.replaceAll('-', '')])),
    'first-year': days.first.slice(0, 4),
    'last-year': days.last.slice(0, 4),
  }
  const filled = (address: string): string =>
    address.replace(/\{([^{}]*)\}/g, (_, name: string) => {
      const text = Object.hasOwn(words, name) ? words[name] : undefined
      if (text !== undefined) return text
      throw new Refusal(
        'bad-param',
        `address: unknown {${excerpt(name)}}; use one of: ${Object.keys(words).join(', ')}`,
      )
    })
  const url = filled(template)
  if (!isWithin(plain(url), plain(filled(baseUrl))))
    throw new Refusal('not-listed', `${excerpt(url)} is not within ${baseUrl}, which is listed for this dataset`)
  return { url, headers: { accept: 'application/json, text/csv, application/xml, text/plain' } }
}

/** As it is asked, without `..`. */
function plain(address: string): string {
  try {
    return new URL(address).href
  } catch {
    throw new Refusal('bad-param', `address: "${excerpt(address)}" is not an address`)
  }
}

/** The same text up to the end of a host or a folder, so that `https://data.example` does not list `https://data.example.net`. */
const isWithin = (address: string, listed: string): boolean =>
  address === listed ||
  address.startsWith(/[/?=&]$/.test(listed) ? listed : `${listed}/`) ||
  address.startsWith(`${listed}?`)
