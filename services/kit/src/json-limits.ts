/** Schemas and `JSON.stringify` recurse, so much deeper documents overflow the stack. */
export const MAX_JSON_DEPTH = 128

/**
 * Scans a JSON text before it is parsed. A schema needs kilobytes for each wrong entry of a list, so the size alone does not bound the cost.
 * @param maxEntries of all its lists together
 * @returns the limit that it exceeds, or undefined. Its syntax is not checked
 */
export function findJsonExcess(text: string, maxEntries = Number.POSITIVE_INFINITY): string | undefined {
  const open: string[] = []
  let entries = 0
  for (let i = 0; i < text.length; i++) {
    const char = text[i]
    if (char === '"') {
      for (i++; i < text.length && text[i] !== '"'; i++) if (text[i] === '\\') i++
    } else if (char === ']' || char === '}') open.pop()
    else if ((char === '[' || char === '{') && open.push(char) > MAX_JSON_DEPTH)
      return `it is nested more than ${MAX_JSON_DEPTH} levels deep`
    const isEntry = char === '[' ? text[i + 1] !== ']' : char === ',' && open.at(-1) === '['
    if (isEntry && ++entries > maxEntries) return `its lists have more than ${maxEntries} entries`
  }
  return undefined
}

/** The limit for a message from the network. No entry of a long list that a service takes is shorter than 48 bytes. */
export const maxMessageEntries = (bytes: number): number => 5_000 + Math.floor(bytes / 48)

/** `JSON.parse` within the limits. @throws SyntaxError, RangeError */
export function parseLimitedJson(text: string, maxEntries?: number): unknown {
  const excess = findJsonExcess(text, maxEntries)
  if (excess) throw new RangeError(excess)
  return JSON.parse(text)
}
