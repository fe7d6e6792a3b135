import { inputError, NexusError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import type { LoginScheme } from './fetch-rules.ts'

const BEARER: LoginScheme = { in: 'header', name: 'authorization', prefix: 'Bearer ' }
/** A shorter password may be a word of the data, as "district" is on the demo server of DHIS2. */
const MIN_TELLING_PASSWORD = 12

/** A login for one origin. It has no field with the secret, so logging it shows nothing. */
export interface Credentials {
  /** The request as it is sent: with the login only if it goes to this origin. */
  apply(url: URL, headers: Readonly<Record<string, string>>): { url: string; headers: Record<string, string> }
  /** Whether a document or an address holds the secret. */
  isIn(content: Uint8Array | string): boolean
  redact(text: string): string
}

/**
 * Reads a token, or `Basic user:password`, from a file that only its owner can read. A scheme before the token replaces the described one.
 * @throws NexusError `bad-login`, `secret-readable`
 */
export function readLogin(file: string, serverUrl: string, scheme: LoginScheme = BEARER): Credentials {
  const text = readSecret(file)
  const isAuthorization = scheme.in === 'header' && scheme.name.toLowerCase() === 'authorization'
  const own = isAuthorization ? /^(?:Basic|Bearer|ApiToken) /i.exec(text)?.[0] : undefined
  const [prefix, secret] = [own ?? scheme.prefix ?? '', text.slice(own?.length ?? 0)]
  const isPassword = /^Basic /i.test(prefix) && secret.includes(':')
  const token = isPassword ? Buffer.from(secret).toString('base64') : secret
  if (!/^[\x21-\x7e]+$/.test(token) || /[\r\n]/.test(secret))
    throw inputError('bad-login', `${file} must hold one line: a token, or "Basic user:password"`, { file })
  const password = isPassword ? [secret.slice(secret.indexOf(':') + 1)].filter(Boolean) : []
  const telling = [token, secret, ...password.filter(one => one.length >= MIN_TELLING_PASSWORD)].flatMap(spellings)
  const all = [...telling, ...password.flatMap(spellings)]
  const { origin } = new URL(serverUrl)
  return {
    apply(url, headers) {
      if (url.origin !== origin) return { url: url.href, headers }
      if (scheme.in === 'header') return { url: url.href, headers: { ...headers, [scheme.name]: prefix + token } }
      const sent = new URL(url)
      // `searchParams` would write the other parameters anew
      sent.search += `${sent.search === '' ? '' : '&'}${scheme.name}=${encodeURIComponent(prefix + token)}`
      return { url: sent.href, headers }
    },
    isIn(content) {
      const bytes = Buffer.from(content)
      return telling.some(form => bytes.includes(form))
    },
    redact: text => all.reduce((clean, form) => clean.replaceAll(form, '…'), text),
  }
}

/** As a server may repeat it: in an address, in JSON or in markup. */
function spellings(secret: string): string[] {
  const inJson = JSON.stringify(secret).slice(1, -1)
  const inMarkup = secret.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
  return [...new Set([secret, encodeURIComponent(secret), inJson, inJson.replaceAll('/', '\\/'), inMarkup])]
}

/** @throws NexusError `bad-login`, `secret-readable` */
export function readSecret(file: string): string {
  try {
    requirePrivate(file)
    return readLimited(file).toString().trim()
  } catch (error) {
    if (error instanceof NexusError) throw error
    throw inputError('bad-login', `cannot read the login in ${file}: ${(error as Error).message}`, { file })
  }
}

/** The same error without the secret, and without its cause, which may hold the request. */
export function withoutLogin({ exitCode, code, message, details }: NexusError, login: Credentials): NexusError {
  const clean = Object.entries(details).map(([name, value]) => [
    name,
    typeof value === 'string' ? login.redact(value) : value,
  ])
  return new NexusError(exitCode, code, login.redact(message), { details: Object.fromEntries(clean) })
}
