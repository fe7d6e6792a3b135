/** Hosted endpoints carry their API key in the URL: in the path, the query or before the host. */
const URLS = /\b(https?|wss?):\/\/[^\s"'`<>\\]+/gi

const known = new Set<string>()

/** Where a URL leads, without what may be secret in it. */
export function hostOf(url: string): string {
  try {
    return new URL(url).host
  } catch {
    return 'an endpoint whose URL cannot be read'
  }
}

/** Remembers the secret parts of a URL, so that they are recognised where an endpoint repeats them. */
export function keepSecret(url: string): void {
  const { username, password, pathname, search, searchParams } = new URL(url)
  const parts = [username, password, decodeURIComponent(password), ...pathname.split('/'), search.slice(1)]
  // Short parts are words such as `v2` or `mainnet`, which other texts contain too.
  for (const part of [...parts, ...searchParams.values()]) if (part.length >= 12) known.add(part)
}

/** Cuts every URL in a text down to scheme and host, and takes out API keys that stand alone. */
export function withoutSecrets(text: string): string {
  let clean = text.replace(URLS, found => {
    const [, scheme = 'https'] = /^(\w+):/.exec(found) ?? []
    return URL.canParse(found) ? `${scheme}://${new URL(found).host}` : `${scheme}://…`
  })
  for (const secret of known) clean = clean.replaceAll(secret, '…')
  return clean
}

const TEXTS = ['message', 'shortMessage', 'details', 'stack', 'url'] as const

/** Takes the secrets out of an error and all that caused it, in place: whoever logs it later need not think of them. */
export function scrubError<E>(error: E): E {
  let at: unknown = error
  for (let depth = 0; typeof at === 'object' && at !== null && depth < 16; depth++) {
    const fields = at as Record<string, unknown> // errors of viem have texts of their own, and causes that are no errors
    at = fields.cause
    for (const name of TEXTS) {
      const text = fields[name]
      if (typeof text === 'string' && withoutSecrets(text) !== text) fields[name] = withoutSecrets(text)
    }
  }
  return error
}
