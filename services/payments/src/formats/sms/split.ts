import { countSegments, preferGsm } from '@nexus/kit/sms-length'

/** A basic phone may lose a longer message. */
const MAX_SEGMENTS = 4

const fits = (text: string): boolean => countSegments(preferGsm(text)) <= MAX_SEGMENTS

/** Where a sentence that fills a message is broken: between the rows of a table, or else between words. */
const BREAKS = [/(?<=[,;،፣]) /, / /]

/**
 * Puts sentences into as few messages as hold them, and drops no word.
 * @param heading begins each message but the first, because they can arrive in any order
 */
export function splitMessage(sentences: readonly string[], heading: string): string[] {
  const messages: string[] = []
  let current = ''
  function add(piece: string, depth: number): void {
    const joined = `${current} ${piece}`.trim()
    const pattern = BREAKS[depth]
    if (fits(joined)) current = joined
    else if (pattern && !fits(`${heading} ${piece}`)) for (const part of piece.split(pattern)) add(part, depth + 1)
    else {
      messages.push(current)
      current = `${heading} ${piece}`
    }
  }
  for (const sentence of sentences) add(sentence, 0)
  return [...messages, current].filter(Boolean).map(preferGsm)
}
