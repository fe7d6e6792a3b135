/** A mirror, a paid host or a publisher's new address stands in for the address that a feed names. Each operator chooses its own. */
import { NexusError } from '@nexus/kit/errors'

export interface Mirror {
  /** The start of the addresses in feeds. */
  published: string
  /** What is asked in its place. */
  asked: string
}

const asFolder = (url: string): string => url.replace(/\/?$/, '/')

export function findMirror(
  { baseUrl, replaces }: { baseUrl: string | null; replaces?: string | undefined },
  publisher: string | null | undefined,
): Mirror | null {
  const published = replaces ?? publisher
  if (!published || baseUrl === null || asFolder(published) === asFolder(baseUrl)) return null
  return { published: asFolder(published), asked: asFolder(baseUrl) }
}

function replaceStart(url: string, from: string, to: string): string {
  // One can be a folder of the other.
  if (to.length > from.length && url.startsWith(to)) return url
  if (url.startsWith(from)) return to + url.slice(from.length)
  const file = from.slice(0, -1)
  return url === file || url.startsWith(`${file}?`) ? to.slice(0, -1) + url.slice(file.length) : url
}

export const toMirror = (mirror: Mirror | null, url: string): string =>
  mirror ? replaceStart(url, mirror.published, mirror.asked) : url

/** Packs name the feed's address: the path of a paid host can hold a key. */
export const toPublisher = (mirror: Mirror | null, url: string): string =>
  mirror ? replaceStart(url, mirror.asked, mirror.published) : url

/** Failures reach packs and peers too. They name only the mirror's host. */
export function withoutMirror(mirror: Mirror | null, error: NexusError): NexusError {
  if (mirror === null) return error
  const { exitCode, code, message, details } = error
  const url = typeof details['url'] === 'string' && { url: toPublisher(mirror, details['url']) }
  const { origin, pathname } = new URL(mirror.asked)
  const text = message.replaceAll(mirror.asked.slice(0, -1), pathname === '/' ? origin : `${origin}/…`)
  return new NexusError(exitCode, code, text, { details: { ...details, ...url } })
}
