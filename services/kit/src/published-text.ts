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
