import { sha256Hex } from '@nexus/kit/canonical'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import { readConfig } from '@nexus/runtime/service/config'
import { AwsClient } from 'aws4fetch'
import { z } from 'zod'
import type { BucketConfig } from '../publish/config.ts'

export interface ObjectInfo {
  /** The key without the configured prefix. */
  name: string
  bytes: number
  etag: string
}

/**
 * The objects under one prefix of an S3 bucket. Every method throws the retryable `pack-store-unavailable` unless the store gave a
 * definite answer. Its message has no URL or path, because callers of the relayer can read it.
 */
export interface Bucket {
  /** Undefined only if the store says that the bucket has no such key. */
  get(name: string): Promise<{ bytes: Uint8Array; etag: string } | undefined>
  /** @returns the ETag with which the store confirmed the object */
  put(name: string, bytes: Uint8Array, contentType: string): Promise<string>
  delete(name: string): Promise<void>
  /** One page of the names that start with `start` and sort after `after`. */
  list(start: string, after?: string): Promise<{ objects: ObjectInfo[]; isLast: boolean }>
}

export interface BucketOptions {
  /** For a request with its retries, up to the last byte of the answer. */
  timeoutMs?: number | undefined
  signal?: AbortSignal | undefined
}

export const STORE_UNAVAILABLE = 'pack-store-unavailable'
export const storeFailure = (reason: string, cause?: unknown): NexusError =>
  tryAgainError(STORE_UNAVAILABLE, reason, {}, cause)
export const isStoreFailure = (error: unknown): error is NexusError =>
  error instanceof NexusError && error.code === STORE_UNAVAILABLE

const DEFAULT_TIMEOUT_MS = 30_000
/** After HTTP 429 or 5xx. Longer outages are left to the caller's loop. */
const RETRIES = 2
const MAX_EMPTY_PAGES = 1_000
/** The largest `packs.mostBytes`, with room for receipts. */
const MAX_ANSWER_BYTES = 256 * 2 ** 20

const credentialsSchema = z.object({
  AccessKeyId: z.string().min(1),
  SecretAccessKey: z.string().min(1),
  SessionToken: z.string().optional(),
})

/** @throws NexusError `bad-config`, `secret-readable` */
export function readCredentials(file: string) {
  const parsed = credentialsSchema.safeParse(readSecretJson(file))
  if (!parsed.success)
    throw inputError('bad-config', `${file} must be readable JSON with "AccessKeyId" and "SecretAccessKey"`, { file })
  requirePrivate(file)
  return parsed.data
}

/** Drops the parser's error, which quotes the text. */
function readSecretJson(file: string): unknown {
  try {
    return readConfig(file, z.unknown())
  } catch {
    return undefined
  }
}

/** Reads the credentials again, so that they can be rotated. */
function clientOf({ credentialsFile, region }: BucketConfig): AwsClient {
  try {
    const { AccessKeyId, SecretAccessKey, SessionToken } = readCredentials(credentialsFile)
    return new AwsClient({
      service: 's3',
      region,
      retries: RETRIES,
      accessKeyId: AccessKeyId,
      secretAccessKey: SecretAccessKey,
      ...(SessionToken === undefined ? {} : { sessionToken: SessionToken }),
    })
  } catch (cause) {
    throw storeFailure('the credentials of the bucket cannot be used', cause)
  }
}

interface Answer {
  status: number
  etag: string
  body: Uint8Array
}

export function openBucket(config: BucketConfig, options: BucketOptions = {}): Bucket {
  const { timeoutMs = DEFAULT_TIMEOUT_MS, signal } = options

  async function request(method: string, url: string, body?: Uint8Array, headers = {}): Promise<Answer> {
    const client = clientOf(config)
    const timeout = AbortSignal.timeout(timeoutMs)
    try {
      const response = await client.fetch(url, {
        method,
        // With this hash signed, the store refuses a body that was changed on the way.
        headers: { ...headers, 'x-amz-content-sha256': sha256Hex(body ?? new Uint8Array()).slice(2) },
        body: body ? new Uint8Array(body) : null,
        redirect: 'manual',
        signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
      })
      return { status: response.status, etag: bareEtag(response.headers.get('etag')), body: await readBody(response) }
    } catch (error) {
      if (isStoreFailure(error)) throw error
      // The error is dropped: for an invalid header it quotes the credentials.
      const code = (error as { cause?: { code?: string } }).cause?.code ?? (error as Error).name
      throw storeFailure(
        timeout.aborted ? `the bucket did not answer in ${timeoutMs} ms` : `the bucket cannot be reached (${code})`,
      )
    }
  }

  /** No host's name tells whether it includes the bucket. A store of that kind takes a listing in path style for a missing object. */
  let isVirtualHosted = false

  async function listPage(
    start: string,
    after: string | undefined,
    token: string,
    isInHost = isVirtualHosted,
  ): Promise<ReturnType<typeof parseListing>> {
    const { origin, pathname } = new URL(config.url)
    const [, ...folders] = pathname.split('/')
    const bucket = isInHost ? '' : (folders.shift() ?? '')
    const prefix = folders.map(folder => `${decodeURIComponent(folder)}/`).join('')
    const query = ['list-type=2', `prefix=${encodeURIComponent(prefix + start)}`]
    if (token) query.push(`continuation-token=${encodeURIComponent(token)}`)
    else if (after) query.push(`start-after=${encodeURIComponent(prefix + after)}`)
    const answer = await request('GET', `${origin}/${bucket}?${query.join('&')}`)
    // With rights on the prefix alone, the missing object is forbidden instead.
    if (bucket && (isNoSuchKey(answer) || codeOf(answer) === 'AccessDenied'))
      return listPage(start, after, token, true).catch(error => {
        throw isNoSuchKey(answer) ? error : refused('listing', answer)
      })
    if (answer.status !== 200) throw refused('listing', answer)
    const page = parseListing(new TextDecoder().decode(answer.body), prefix)
    isVirtualHosted = isInHost
    return page
  }

  return {
    async get(name) {
      const answer = await request('GET', `${config.url}/${name}`)
      if (answer.status === 200) return { bytes: answer.body, etag: answer.etag }
      if (isNoSuchKey(answer)) return undefined
      throw refused('download', answer)
    },
    async put(name, bytes, contentType) {
      // A pack changes when its receipts arrive, so caches must revalidate.
      const headers = { 'content-type': contentType, 'cache-control': 'no-cache' }
      const answer = await request('PUT', `${config.url}/${name}`, bytes, headers)
      if (answer.status < 200 || answer.status > 299) throw refused('upload', answer)
      return answer.etag
    },
    async delete(name) {
      const answer = await request('DELETE', `${config.url}/${name}`)
      if (answer.status !== 200 && answer.status !== 204 && !isNoSuchKey(answer)) throw refused('deletion', answer)
    },
    async list(start, after) {
      let token = ''
      // S3 promises no minimum of keys for a page. After an empty one, only its token says where to go on.
      for (let pages = 0; pages < MAX_EMPTY_PAGES; pages++) {
        const { objects, isLast, token: next } = await listPage(start, after, token)
        if (isLast || objects.length > 0) return { objects, isLast }
        token = next
      }
      throw storeFailure(`the bucket listed ${MAX_EMPTY_PAGES} empty pages in a row: remove its expired delete markers`)
    },
  }
}

async function readBody({ body }: Response): Promise<Uint8Array> {
  const parts: Uint8Array[] = []
  let length = 0
  for await (const part of body ?? []) {
    length += part.length
    if (length > MAX_ANSWER_BYTES) throw storeFailure(`the bucket sent more than ${MAX_ANSWER_BYTES} bytes`)
    parts.push(part)
  }
  return new Uint8Array(Buffer.concat(parts))
}

const bareEtag = (text: string | null | undefined) => text?.replace(/^W\/|"/g, '') ?? ''
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }
const unescapeXml = (text: string | undefined) =>
  text?.replace(/&(?:(\w+)|#(x?[\da-f]{1,4}));/gi, (whole, name?: string, code?: string) =>
    name ? (ENTITIES[name] ?? whole) : String.fromCharCode(Number(`0${code}`)),
  )
const element = (xml: string, name: string) => unescapeXml(new RegExp(`<${name}>([^<]*)</${name}>`).exec(xml)?.[1])
const codeOf = ({ body }: Answer) => /<Code>(\w+)<\/Code>/.exec(new TextDecoder().decode(body.subarray(0, 1_000)))?.[1]

/** Any other 404 comes from a proxy or is about the bucket, and says nothing about the object. */
const isNoSuchKey = (answer: Answer) => answer.status === 404 && codeOf(answer) === 'NoSuchKey'

const refused = (what: string, answer: Answer) =>
  storeFailure(`the bucket refused the ${what}: HTTP ${answer.status} ${codeOf(answer) ?? ''}`.trimEnd())

function parseListing(xml: string, prefix: string) {
  const objects = [...xml.matchAll(/<Contents>(.*?)<\/Contents>/gs)].map(([, entry = '']) => ({
    name: element(entry, 'Key')?.slice(prefix.length) ?? '',
    bytes: Number(element(entry, 'Size')),
    etag: bareEtag(element(entry, 'ETag')),
  }))
  const isTruncated = element(xml, 'IsTruncated')
  const token = element(xml, 'NextContinuationToken') ?? ''
  const isWhole =
    xml.includes('</ListBucketResult>') &&
    (isTruncated === 'false' || (isTruncated === 'true' && (objects.length > 0 || token !== ''))) &&
    objects.every(({ name, bytes }) => name !== '' && Number.isSafeInteger(bytes))
  if (!isWhole) throw storeFailure('the bucket answered a listing with something else')
  return { objects, isLast: isTruncated === 'false', token }
}
