/** Hosted endpoints and chat services put a key into the path: after a version, or as a long word with a digit. */
const KEY_IN_PATH = /\/v\d\/[\w-]{20,}|(?=[a-z]{0,40}\d)[a-z\d]{20}/i

/** The fields of an applied file that seem to hold a key. @param publicUrl matches the fields whose path and query are public */
export function listSecretPlaces(value: unknown, publicUrl: RegExp, place: readonly string[] = []): string[] {
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, inner]) => listSecretPlaces(inner, publicUrl, [...place, key]))
  if (typeof value !== 'string') return []
  const name = place.join('.')
  const url = URL.parse(value)
  const hasKey = url?.host && !publicUrl.test(name) && (url.search || KEY_IN_PATH.test(url.pathname))
  return hasKey || url?.username || url?.password || value.startsWith('whsec_') ? [name] : []
}
