import { inputError, type NexusError, tryAgainError } from '@nexus/kit/errors'
import type { SourceRequest } from '../../../../oracles/sources/request.ts'
import { wordsOf } from './answer-text.ts'
import { tooLarge } from './input-file.ts'
import { parseRetryAfter } from './retry-after.ts'

const MAX_REDIRECTS = 5
/** More of an error page is not read. */
const MAX_ERROR_BYTES = 16_384
const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308])
/** The encodings that `fetch` decompresses by itself. */
const ENCODINGS: ReadonlySet<string> = new Set(['identity', 'gzip', 'x-gzip', 'deflate', 'x-deflate', 'br'])

export interface DownloadOptions {
  fetch: typeof globalThis.fetch
  timeoutMs: number
  /** Of this document and those before it, decompressed. */
  maxBytes: number
  bytesBefore: number
  clock: { nowSeconds(): number }
}

export interface Document {
  kind: 'document'
  /** As asked, whatever it redirected to. */
  url: string
  bytes: Uint8Array
  /** RFC 3339. */
  retrievedAt: string
}

export type Answer =
  | Document
  /** `body` is the start of what came instead; `error` says it in a sentence. */
  | { kind: 'refused'; status: number; body: string; error: NexusError }

/** One document, whole or not at all. @throws NexusError `source-unavailable`, `source-refused`, `input-too-large`, `insecure-source` */
export async function download({ url, headers }: SourceRequest, options: DownloadOptions): Promise<Answer> {
  secure(url)
  const init: RequestInit = {
    headers: { ...headers, 'accept-encoding': 'gzip, deflate, br', 'user-agent': 'nexus-observatory' },
    redirect: 'manual',
    signal: AbortSignal.timeout(options.timeoutMs),
  }
  try {
    const response = await follow(url, init, options.fetch)
    if (response.status !== 200) return await refused(response, url, options.clock)
    const bytes = await bodyOf(response, url, options)
    return { kind: 'document', url, bytes, retrievedAt: new Date(options.clock.nowSeconds() * 1000).toISOString() }
  } catch (error) {
    if (error instanceof Error && error.name === 'NexusError') throw error
    throw tryAgainError('source-unavailable', `${url} did not answer: ${reasonOf(error as Error)}`, { url }, error)
  }
}

/** Evidence is fetched over TLS; only a machine's own test server may do without. */
function secure(url: string): void {
  const { protocol, hostname } = new URL(url)
  if (protocol === 'https:') return
  const loopback = hostname === '127.0.0.1' || hostname === 'localhost' || hostname === '[::1]'
  if (protocol !== 'http:' || !loopback) throw inputError('insecure-source', `${url} is not https`, { url })
}

/** `fetch` itself says only "fetch failed"; its cause says why. */
function reasonOf({ message, cause }: Error): string {
  const { message: why, code } = (cause ?? {}) as { message?: string; code?: string }
  return why || code ? `${message} (${why || code})` : message
}

/** Follows redirects as long as they stay with the same scheme, host and port: whoever was asked is who answers. */
async function follow(url: string, init: RequestInit, fetch: typeof globalThis.fetch): Promise<Response> {
  let at = url
  for (let redirects = 0; ; redirects++) {
    const response = await fetch(at, init)
    const location = REDIRECTS.has(response.status) ? response.headers.get('location') : null
    if (location === null) return response
    await response.body?.cancel()
    const next = URL.parse(location, at)
    const details = { url, status: response.status, location: next?.href ?? location }
    if (next?.origin !== new URL(url).origin)
      throw inputError(
        'source-refused',
        `${url} redirects to another host, ${details.location}: if the data have moved there, set it as the source's baseUrl`,
        details,
      )
    if (redirects === MAX_REDIRECTS)
      throw inputError('source-refused', `${url} redirects more than ${MAX_REDIRECTS} times`, details)
    at = next.href
  }
}

async function refused(response: Response, url: string, clock: DownloadOptions['clock']): Promise<Answer> {
  const { status, headers } = response
  const body = await startOf(response)
  const answer = wordsOf(body)
  const retryAfter = headers.get('retry-after')
  const retryAfterSeconds = parseRetryAfter(retryAfter, clock.nowSeconds())
  const details = { url, status, retryAfter, ...(retryAfterSeconds === null ? {} : { retryAfterSeconds }), answer }
  const message = `${url} answered ${status}${answer === '' ? '' : `: ${answer}`}`
  const error =
    status === 429 || status >= 500
      ? tryAgainError('source-unavailable', message, details)
      : status < 300
        ? inputError('source-refused', `${url} answered ${status}: no document, and evidence needs one`, details)
        : inputError('source-refused', message, details)
  return { kind: 'refused', status, body, error }
}

/** The status is the answer; a body that breaks off takes nothing from it. */
async function startOf(response: Response): Promise<string> {
  const chunks: Uint8Array[] = []
  let size = 0
  try {
    for await (const chunk of response.body ?? []) {
      chunks.push(chunk)
      size += chunk.length
      if (size >= MAX_ERROR_BYTES) break
    }
  } catch {}
  return new TextDecoder().decode(Buffer.concat(chunks).subarray(0, MAX_ERROR_BYTES))
}

/** The decompressed body as it streams in, given up as soon as it is too large; a shorter body than announced is no answer. */
async function bodyOf(response: Response, url: string, options: DownloadOptions): Promise<Uint8Array> {
  const { maxBytes, bytesBefore } = options
  const name = bytesBefore === 0 ? url : `${url} with the parts before it`
  const encoding = response.headers.get('content-encoding')?.trim().toLowerCase() ?? 'identity'
  if (!ENCODINGS.has(encoding)) {
    await response.body?.cancel()
    throw inputError('source-refused', `${url} sent "${encoding}", which was not asked for and cannot be read`, {
      url,
      encoding,
    })
  }
  const length = response.headers.get('content-length')
  // The length of a compressed body is not the document's; `fetch` itself holds the server to it.
  const announced = length === null || encoding !== 'identity' ? null : Number(length)
  if (announced !== null && bytesBefore + announced > maxBytes) {
    await response.body?.cancel()
    throw tooLarge(name, bytesBefore + announced, maxBytes)
  }
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of response.body ?? []) {
    size += chunk.length
    if (bytesBefore + size > maxBytes) throw tooLarge(name, bytesBefore + size, maxBytes)
    chunks.push(chunk)
  }
  if (announced !== null && announced !== size)
    throw tryAgainError('source-unavailable', `${url} sent ${size} of ${announced} bytes`, { url, size, announced })
  return new Uint8Array(Buffer.concat(chunks))
}
