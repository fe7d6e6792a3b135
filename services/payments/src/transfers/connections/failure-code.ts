/** A bare failure code, or the one in brackets at the end of a text. A single word could be a name, so it counts only if it is known. */
export function failureCodeIn(text: string, isKnown = (_code: string): boolean => false): string | undefined {
  const last = /(?:^|\()([\w.-]+)\)?$/.exec(text)?.[1]
  return last !== undefined && (/^[A-Z]+(_[A-Z]+)+$/.test(last) || isKnown(last)) ? last : undefined
}
