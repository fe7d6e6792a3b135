import { type Hex, keccak256, toBytes } from 'viem'

/** The text of a `data:` URI; null for other addresses. */
export function dataText(uri: string): string | null {
  const [, encoded] = /^data:,(.*)$/s.exec(uri) ?? []
  if (encoded === undefined) return null
  try {
    return decodeURIComponent(encoded)
  } catch {
    return null // not even an encoded text
  }
}

/** The same, if it is the text with this hash. */
export function textIn(uri: string, hash: Hex): string | null {
  const text = dataText(uri)
  return text !== null && keccak256(toBytes(text)) === hash ? text : null
}

/** A text as contracts take it. The URI holds the text itself, so no server has to keep it. */
export const publishText = (text: string): { hash: Hex; uri: string } => ({
  hash: keccak256(toBytes(text)),
  uri: `data:,${encodeURIComponent(text)}`,
})

/** Begins a text with a heading, which lists show as its title. Without a title, the text stays as it is. */
export const withTitle = (text: string, title: string): string =>
  title.trim() ? `# ${title.trim().replace(/\s+/g, ' ')}\n\n${text}` : text

/** Whether a text can be the link to a discussion: one HTTPS address, without white space. */
export const isDiscussionUrl = (url: string): boolean => /^https:\/\/[^\s/?#]\S*$/.test(url)

/** Ends a text with the link to its discussion elsewhere. Without a link, the text stays as it is. */
export const withDiscussion = (text: string, url: string | undefined): string =>
  url?.trim() ? `${text.trimEnd()}\n\nDiscussion: ${url.trim()}`.replace(/^\n+/, '') : text

/** Ends a text with a paragraph for each line. A link to the discussion stays last. */
export function withLines(whole: string, lines: readonly string[]): string {
  if (lines.length === 0) return whole
  const { text, url } = splitDiscussion(whole)
  return withDiscussion([text, ...lines].filter(Boolean).join('\n\n'), url)
}

/** For a text that is not on chain: the lines stand in place of its address, or in the address's fragment. A `data:` URI stays as it is. */
export function uriWithLines(uri: string, lines: readonly string[]): string {
  const encoded = encodeURIComponent(withLines('', lines))
  if (encoded === '' || uri.startsWith('data:')) return uri
  return uri === '' ? `data:,${encoded}` : `${uri}${uri.includes('#') ? '%0A' : '#'}${encoded}`
}

/** Takes the link of `withDiscussion` off a text. `url` is undefined if its last line has no HTTPS link. */
export function splitDiscussion(text: string): { text: string; url: string | undefined } {
  const body = text.trimEnd()
  const start = body.lastIndexOf('\n') + 1
  const [, url] = /^Discussion: (\S+)$/.exec(body.slice(start)) ?? []
  return url && isDiscussionUrl(url) ? { text: body.slice(0, start).trimEnd(), url } : { text, url: undefined }
}
