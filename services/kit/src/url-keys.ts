/** Finds what looks like a key in an address that is about to become public. */

const LOGIN_NAME =
  /^(?:key|token|password|secret|app[_-]?id)$|(?:api|app|access|auth|client|consumer|secret|subscription|user)[_-]?(?:key|token|secret)$/i

/** Says whether a parameter of a query has the name of a login, whatever its value is. */
export const isLoginParameter = (name: string): boolean => LOGIN_NAME.test(name)

const MIN_KEY_LENGTH = 16
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i
const COMPACT_TIME = /^\d{8}T\d{4,6}Z?$/

const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0

/** A name has at most one short number in it, such as a year. */
const hasRandomDigits = (run: string): boolean =>
  run.length >= MIN_KEY_LENGTH &&
  !COMPACT_TIME.test(run) &&
  /\d{9}|\d[a-z]+\d+[a-z]+\d|\d\d[a-z]+\d|\d[a-z]+\d\d/i.test(run)

/** Words such as `DailyRatesByCountry` have few capitals, and random letters have about half. */
function hasRandomCase(word: string): boolean {
  const [capitals, letters] = [count(word, /[A-Z]/g), count(word, /[a-z]/gi)]
  return word.length >= MIN_KEY_LENGTH && capitals >= 0.3 * letters && count(word, /[a-z]\d*[A-Z]/g) >= 3
}

const looksRandom = (value: string): boolean =>
  UUID.test(value) || value.split(/[^a-z\d]/i).some(hasRandomDigits) || value.split(/[^\w-]/).some(hasRandomCase)

function decode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text // a lone percent sign stands for itself
  }
}

export interface UrlKey {
  /** As the address spells it. */
  value: string
  /** Where it stands, in words that do not give the key away. */
  place: string
}

/** Lists the logins, and the long values that look random, in the path and the query of an http or https address. */
export function listUrlKeys(url: string): UrlKey[] {
  const [, path = '', query = ''] = /^https?:\/\/[^/?#]*([^?#]*)(.*)$/is.exec(url) ?? []
  const beginning = (value: string) => `the part that begins with "${value.slice(0, 4)}"`
  const inPath = path
    .split('/')
    .flatMap(value => (looksRandom(decode(value)) ? { value, place: beginning(value) } : []))
  const inQuery = query.split(/[?&#]/).flatMap(pair => {
    const [, name = '', value = ''] = /^(?:([^=]*)=)?(.*)$/s.exec(pair) ?? []
    const isKey = value !== '' && (isLoginParameter(decode(name)) || looksRandom(decode(value)))
    return isKey ? { value, place: name ? `the value of "${name}"` : beginning(value) } : []
  })
  return [...inPath, ...inQuery]
}

/** Returns the first key of an address that its owner has not called public. */
export const findUrlKey = (url: string, publicValues: readonly string[] = []): UrlKey | undefined =>
  listUrlKeys(url).find(({ value }) => !publicValues.includes(value) && !publicValues.includes(decode(value)))
