/** Brings the body of one answer into a sink: whole, through retries and broken connections, or not at all. */
import { ExitCode, inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import type { SourceRequest } from '../../../../oracles/sources/request.ts'
import { wordsOf } from './answer-text.ts'
import { isExempt, steadyClock } from './host-limit.ts'
import { tooLarge } from './limits.ts'
import { withoutLogin } from './login.ts'
import { isSecure } from './redirects.ts'
import { parseRetryAfter, retryAfterMs } from './retry-after.ts'
import { type Patience, type SendOptions, send } from './send.ts'

/** More of an error page is not read. */
const MAX_ERROR_BYTES = 16_384
/** The encodings that `fetch` decompresses by itself. */
const ENCODINGS: ReadonlySet<string> = new Set(['identity', 'gzip', 'x-gzip', 'deflate', 'x-deflate', 'br'])
const FIRST_BACKOFF_MS = 1_000

/** A service has loops of its own that try again, and other work to do meanwhile. */
export const OF_SERVICES: Patience = { tries: 1, resumes: 2, maxPauseMs: 0, maxQueueMs: 60_000 }
export const OF_COMMANDS: Patience = { tries: 4, resumes: 100, maxPauseMs: 300_000, maxQueueMs: Infinity }

export type Progress = { url: string } & (
  | { kind: 'receiving'; bytes: number; totalBytes: number | null }
  | { kind: 'retrying'; waitMs: number; reason: string }
  | { kind: 'failed' }
  | { kind: 'done'; bytes: number; isCached: boolean }
)

export interface Sink {
  /** What it holds, and of which version of the document. Without a version, it cannot be continued. */
  held(): { size: number; version: string | null }
  restart(version: string | null): void
  write(chunk: Uint8Array): void
}

export interface TransferOptions extends SendOptions {
  timeoutMs: number
  /** The time-out starts again whenever bytes arrive. */
  isSlowAllowed?: boolean | undefined
  /** Of this document and those before it, decompressed. */
  maxBytes: number
  bytesBefore: number
  /** The first and last byte. */
  range?: readonly [number, number] | undefined
  /** The version that the caller has already. */
  knownVersion?: string | null | undefined
  patience?: Patience | undefined
  onProgress?: ((progress: Progress) => void) | undefined
}

export interface Refused {
  kind: 'refused'
  status: number
  /** The start of what came instead. */
  body: string
  error: NexusError
}
export type Transferred = { kind: 'received'; headers: Headers } | { kind: 'unchanged' } | Refused

/** @throws NexusError `source-unavailable`, `source-refused`, `input-too-large`, `insecure-source` */
export async function transfer(request: SourceRequest, options: TransferOptions, sink: Sink): Promise<Transferred> {
  const { url } = request
  const { patience = OF_SERVICES, timer = steadyClock, login } = options
  const address = URL.parse(url)
  if (address === null || !isSecure(address)) throw inputError('insecure-source', `${url} is not https`, { url })
  for (let [tries, resumes] = [1, 0]; ;) {
    const before = sink.held().size
    const outcome = await attempt(request, { ...options, patience }, sink).catch(error => explained(error, url))
    if (!(outcome instanceof NexusError) && outcome.kind !== 'refused') return outcome
    const { size, version } = sink.held()
    const failure = outcome instanceof NexusError ? outcome : outcome.error
    const error = login ? withoutLogin(failure, login) : failure
    // A POST that got no clear answer may have had its effect.
    const mayPass = options.body === undefined ? error.exitCode === ExitCode.tryAgain : error.details['status'] === 429
    if (mayPass && version !== null && size > before && resumes++ < patience.resumes) continue
    const askedMs = retryAfterMs(error)
    if (!mayPass || tries >= patience.tries || (askedMs ?? 0) > patience.maxPauseMs) {
      options.onProgress?.({ kind: 'failed', url })
      if (outcome instanceof NexusError) throw error
      return { ...outcome, error }
    }
    const waitMs = askedMs ?? (isExempt(address, options.fetch) ? 0 : FIRST_BACKOFF_MS * 2 ** (tries - 1))
    options.onProgress?.({ kind: 'retrying', url, waitMs, reason: error.message })
    await timer.sleep(waitMs)
    tries++
  }
}

function explained(error: Error, url: string): NexusError {
  if (error instanceof NexusError) {
    error.details['url'] ??= url
    return error
  }
  // `fetch` itself says only "fetch failed"; its cause says why.
  const { message: why, code } = (error.cause ?? {}) as { message?: string; code?: string }
  const reason = why || code ? `${error.message} (${why || code})` : error.message
  return tryAgainError('source-unavailable', `${url} did not answer: ${reason}`, { url }, error)
}

/**
 * What tells this version of a document from others: its ETag, or the time of its last change if that is so long ago that no other version
 * can have the same (RFC 9110, 8.8.2.2).
 */
export function versionOf(headers: Headers): string | null {
  const [etag, modified] = [headers.get('etag'), headers.get('last-modified')]
  if (etag !== null && /^(W\/)?"/.test(etag)) return etag
  return Date.parse(headers.get('date') ?? '') - Date.parse(modified ?? '') >= 60_000 ? modified : null
}

async function attempt(
  { url, headers }: SourceRequest,
  options: TransferOptions & { patience: Patience },
  sink: Sink,
): Promise<Transferred> {
  const { range, knownVersion, timeoutMs } = options
  const held = sink.held()
  const offset = held.version === null ? 0 : held.size
  const first = range?.[0] ?? offset
  const isPart = range !== undefined || offset > 0
  const sent = {
    'accept-encoding': isPart ? 'identity' : 'gzip, deflate, br',
    ...headers,
    'user-agent': 'nexus-observatory',
    ...(isPart && { range: `bytes=${first}-${range?.[1] ?? ''}` }),
    ...(offset > 0 && held.version && { 'if-range': held.version }),
    ...(offset === 0 &&
      knownVersion && { [knownVersion.includes('"') ? 'if-none-match' : 'if-modified-since']: knownVersion }),
  }
  let timeout: NodeJS.Timeout | undefined
  const start = () => {
    const control = new AbortController()
    clearTimeout(timeout)
    timeout = setTimeout(() => control.abort(new Error('The operation was aborted due to timeout')), timeoutMs)
    return control.signal
  }
  try {
    const response = await send(url, sent, options, start)
    const { status } = response
    if (status === 304 && knownVersion) return { kind: 'unchanged' }
    const [, from, to, total] = /^bytes (\d+)-(\d+)\/(\d+|\*)$/.exec(response.headers.get('content-range') ?? '') ?? []
    const isAsAsked = Number(from) === first && (Number(to) === range?.[1] || Number(to) + 1 === Number(total))
    if (offset > 0 && (status === 206 || status === 416)) {
      if (!isAsAsked || versionOf(response.headers) !== held.version) {
        await response.body?.cancel()
        sink.restart(null)
        throw tryAgainError('source-unavailable', `${url} did not continue where it broke off`, { url })
      }
    } else if (!expectedStatuses(options).includes(status)) return await refused(response, url, options)
    else if (range && !isAsAsked) {
      await response.body?.cancel()
      throw inputError('source-refused', `${url} sent other bytes than ${range.join(' to ')}`, { url, status })
    } else {
      const version = versionOf(response.headers)
      // Offsets count the bytes as they are sent, and a weak ETag does not vouch for those.
      sink.restart(range || encodingOf(response) !== 'identity' || version?.startsWith('W/') ? null : version)
    }
    const expected = status === 206 ? Number(to) - first + 1 : null
    await readBody(response, { url, expected }, options, sink, () => options.isSlowAllowed && timeout?.refresh())
    return { kind: 'received', headers: response.headers }
  } finally {
    clearTimeout(timeout)
  }
}

const expectedStatuses = ({ range, body }: TransferOptions): number[] =>
  range ? [206] : body === undefined ? [200] : [200, 201, 202]

const encodingOf = ({ headers }: Response): string =>
  headers.get('content-encoding')?.trim().toLowerCase() ?? 'identity'

async function refused(response: Response, url: string, { clock, login, range }: TransferOptions): Promise<Refused> {
  const { status, headers } = response
  const start = await startOf(response)
  const body = login?.redact(start) ?? start
  const answer = range && status === 200 ? '' : wordsOf(body)
  const retryAfter = headers.get('retry-after')
  const retryAfterSeconds = parseRetryAfter(retryAfter, clock.nowSeconds())
  const details = { url, status, retryAfter, ...(retryAfterSeconds === null ? {} : { retryAfterSeconds }), answer }
  const said = `${url} answered ${status}${answer === '' ? '' : `: ${answer}`}`
  const messages: Record<number, string> = {
    200: `${url} cannot be read in parts`,
    401: `${said} (${login ? 'check the login' : 'it needs a login'})`,
  }
  const message =
    messages[status] ?? (status < 300 ? `${url} answered ${status}: no document, and evidence needs one` : said)
  const error =
    status === 429 || status >= 500
      ? tryAgainError('source-unavailable', message, details)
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
async function readBody(
  response: Response,
  { url, expected }: { url: string; expected: number | null },
  { maxBytes, bytesBefore, onProgress }: TransferOptions,
  sink: Sink,
  onChunk: () => void,
): Promise<void> {
  const name = bytesBefore === 0 ? url : `${url} with the parts before it`
  const encoding = encodingOf(response)
  if (!ENCODINGS.has(encoding) || (expected !== null && encoding !== 'identity')) {
    await response.body?.cancel()
    throw inputError('source-refused', `${url} sent "${encoding}", which was not asked for and cannot be read`, {
      url,
      encoding,
    })
  }
  let { size } = sink.held()
  const length = expected ?? response.headers.get('content-length')
  // The length of a compressed body is not the document's; `fetch` itself holds the server to it.
  const announced = length === null || encoding !== 'identity' ? null : size + Number(length)
  if (announced !== null && bytesBefore + announced > maxBytes) {
    await response.body?.cancel()
    throw tooLarge(name, bytesBefore + announced, maxBytes)
  }
  for await (const chunk of response.body ?? []) {
    size += chunk.length
    if (bytesBefore + size > maxBytes) throw tooLarge(name, bytesBefore + size, maxBytes)
    sink.write(chunk)
    onChunk()
    onProgress?.({ kind: 'receiving', url, bytes: size, totalBytes: announced })
  }
  if (announced !== null && announced !== size)
    throw tryAgainError('source-unavailable', `${url} sent ${size} of ${announced} bytes`, { url, size, announced })
}
