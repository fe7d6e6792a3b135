import { isSecureUrl } from '@nexus/evidence/marketplace/fields'
import type { Catalogue } from '@nexus/evidence/packs/create-catalogue'
import { sha256Hex } from '@nexus/kit/canonical'
import { inputError, NexusError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { badPack, MAX_PACK_BYTES, openPack, tooLarge } from './archive.ts'
import type { MarketPack } from './manifest.ts'
import type { PackRelease } from './registry.ts'

const TIMEOUT_MS = 30_000
const MAX_REDIRECTS = 5

type Expected = Pick<PackRelease, 'name' | 'version' | 'contentHash' | 'uri'>

/**
 * Downloads a pack, and checks it against its entry in the registry.
 * @param copy its bytes, if they come from another place
 * @throws NexusError `bad-uri`, `pack-differs`, `bad-pack`; `pack-unavailable`, retryable
 */
export async function loadPack(release: Expected, catalogue: Catalogue | null, copy?: Uint8Array): Promise<MarketPack> {
  const { name, version, contentHash, uri } = release
  const zip = copy ?? (await downloadZip(uri))
  const actual = sha256Hex(zip)
  if (actual !== contentHash)
    throw verificationError(
      'pack-differs',
      `${copy ? 'this copy' : uri} is not ${name}@${version}: its SHA-256 is ${actual}, and must be ${contentHash}`,
      { expected: contentHash, actual },
    )
  const pack = openPack(zip, catalogue)
  if (pack.id !== name || pack.version !== version)
    throw badPack(`the registry lists it as ${name}@${version}, and it calls itself ${pack.id}@${pack.version}`)
  return pack
}

/** @throws NexusError `bad-uri`, `bad-pack`; `pack-unavailable`, retryable */
export async function downloadZip(uri: string): Promise<Uint8Array> {
  if (!isSecureUrl(uri)) throw inputError('bad-uri', `cannot download "${uri.slice(0, 200)}": expected an https URL`)
  const abort = new AbortController()
  const timer = setTimeout(() => abort.abort(new Error(`no answer in ${TIMEOUT_MS / 1000} s`)), TIMEOUT_MS)
  try {
    const response = await follow(uri, abort.signal)
    if (response.status !== 200 || !response.body) throw new Error(`it answers with status ${response.status}`)
    const reader = response.body.getReader()
    const zip = new Uint8Array(MAX_PACK_BYTES)
    let length = 0
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      if (length + part.value.length > MAX_PACK_BYTES) throw tooLarge()
      zip.set(part.value, length)
      length += part.value.length
    }
    return zip.slice(0, length)
  } catch (cause) {
    if (cause instanceof NexusError || !(cause instanceof Error)) throw cause
    const reason = cause.cause instanceof Error ? cause.cause.message : cause.message
    throw tryAgainError('pack-unavailable', `cannot download ${uri}: ${reason}`, { uri }, cause)
  } finally {
    clearTimeout(timer)
    abort.abort()
  }
}

/** A redirect must keep TLS or its origin, so that a stranger's server cannot lead to a local service. */
async function follow(uri: string, signal: AbortSignal): Promise<Response> {
  const options = { signal, credentials: 'omit', referrerPolicy: 'no-referrer' } as const
  let url = new URL(uri)
  for (let n = 0; n <= MAX_REDIRECTS; n++) {
    const response = await fetch(url, { ...options, redirect: 'manual' })
    // A browser hides the target, and applies its own rules.
    if (response.type === 'opaqueredirect') return fetch(url, options)
    const location = response.headers.get('location')
    if (location === null || response.status === 200) return response
    const next = new URL(location, url)
    if (next.protocol !== 'https:' && next.origin !== url.origin)
      throw inputError('bad-uri', `${uri} redirects to ${next.origin}, which is not https`)
    url = next
  }
  throw inputError('bad-uri', `${uri} redirects more than ${MAX_REDIRECTS} times`)
}
