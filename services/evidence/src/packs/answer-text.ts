const MAX_CHARACTERS = 300

/** The text of a service's error page, fit for a message: one line, no markup, printable, at most 300 characters. */
export function wordsOf(body: string): string {
  const text = body
    .replace(/<!--[\s\S]*?(-->|$)/g, ' ')
    .replace(/<(script|style)\b[\s\S]*?(<\/\1\s*>|$)/gi, ' ')
    .replace(/<[/!?a-z][^<>]*(>|$)/gi, ' ')
    .replace(/&nbsp;/g, ' ')
    // \p{C} holds control characters and those that turn the direction of text; U+FFFD stands for bytes that are no text.
    .replace(/[\p{C}\p{Z}\uFFFD]+/gu, ' ')
    .trim()
  const characters = [...text]
  return characters.length > MAX_CHARACTERS ? `${characters.slice(0, MAX_CHARACTERS).join('')}…` : text
}
