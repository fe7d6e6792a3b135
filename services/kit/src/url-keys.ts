/** Finds what looks like a key in an address that is about to become public. */

const LOGIN_NAME =
  /^(?:key|token|password|secret|app[_-]?id)$|(?:api|app|access|auth|client|consumer|secret|subscription|user)[_-]?(?:key|token|secret)$/i

const PASSWORD_NAME =
  /(?:^|[_-]|api|user)(?:pwd?|pass(?:w(?:or)?d|wort|key|code|phrase))$|^(?:auth|authorization|credentials?|jwt|bearer|contrase[nñ]a|senha|kennwort|mot[_-]?de[_-]?passe)$|(?:access|auth|secret)[_-]?code$|(?:private|licen[cs]e)[_-]?key$/i
/** These can also name a station, or the pass of a satellite. So they are asked about, and never taken out of an address. */
const DOUBTFUL_NAME = /^(?:(?:api|user)[_-]?)?(?:pass|pin|clave|llave|chave|cl[eé]f?|mdp)(?:[_-]?api)?$/i

/** Says whether a parameter of a query has the name of a login, whatever its value is. */
export const isLoginParameter = (name: string): boolean => LOGIN_NAME.test(name) || PASSWORD_NAME.test(name)

const mayNameKey = (name: string): boolean => isLoginParameter(name) || DOUBTFUL_NAME.test(name)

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
  /** The parameter of the query that has it. A key in the path has none. */
  parameter?: string
}

/** Lists the logins, and the long values that look random, in the path and the query of an http or https address. */
export function listUrlKeys(url: string): UrlKey[] {
  const [, path = '', query = ''] = /^https?:\/\/[^/?#]*([^?#]*)(.*)$/is.exec(url) ?? []
  const beginning = (value: string) => `the part that begins with "${value.slice(0, 4)}"`
  const findInPair = (pair: string) => {
    const [, name = '', value = ''] = /^(?:([^=]*)=)?(.*)$/s.exec(pair) ?? []
    const isKey = value !== '' && (mayNameKey(decode(name)) || looksRandom(decode(value)))
    return isKey ? [{ name, value, place: name ? `the value of "${name}"` : beginning(value) }] : []
  }
  const inPath = path.split('/').flatMap(segment => {
    if (looksRandom(decode(segment))) return { value: segment, place: beginning(segment) }
    const pairs = segment.split(/[;&]/).flatMap(findInPair)
    return pairs.map(({ value, place }) => ({ value, place }))
  })
  const inQuery = query
    .split(/[?&#]|;(?=[\w-]+=)/)
    .flatMap(findInPair)
    .map(({ name, ...key }) => ({ ...key, ...(name && { parameter: decode(name) }) }))
  return [...inPath, ...inQuery]
}

/** Returns the first key of an address that its owner has not called public. */
export const findUrlKey = (url: string, publicValues: readonly string[] = []): UrlKey | undefined =>
  listUrlKeys(url).find(({ value }) => !publicValues.includes(value) && !publicValues.includes(decode(value)))
