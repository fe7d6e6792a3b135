import { X509Certificate } from 'node:crypto'
import { Agent as HttpAgent, request as httpRequest } from 'node:http'
import { Agent as HttpsAgent, request as httpsRequest } from 'node:https'
import { checkServerIdentity, type PeerCertificate } from 'node:tls'
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import type { TlsFiles } from '../service/config.ts'
import { readTrusted } from './certificates.ts'

export interface Outgoing {
  method: 'GET' | 'POST' | 'PATCH'
  url: string
  body?: Uint8Array
  contentType?: string
  headers?: Readonly<Record<string, string>>
  /** From the first byte out to the last byte in. */
  timeoutMs: number
  /** An answer with more is cut off and refused. */
  mostBytes: number
  /** It changes nothing, so it is sent again if the server has closed a kept connection. The default is true for a GET. */
  isReadOnly?: boolean
}

export interface Answer {
  status: number
  bytes: Uint8Array
  /** The header `Retry-After`, if there is one. */
  retryAfter?: string
}

/** How messages reach other processes. HTTP is one way; tests have others. */
export interface Transport {
  /** @throws NexusError `peer-unreachable`, `peer-timeout` (both retryable) or `peer-answer-too-long` */
  request(outgoing: Outgoing): Promise<Answer>
  close(): void
}

export interface TransportOptions {
  /**
   * For operators, who trust each other's own certificates: such a certificate is good at any address, so a relayer can move. One operator
   * could answer in the place of another, but not sign for it.
   */
  acceptsMoved?: boolean
}

/** HTTP or HTTPS by the URL; with `tls`, both sides show certificates that the other one trusts. */
export function httpTransport(tls?: TlsFiles, { acceptsMoved = false }: TransportOptions = {}): Transport {
  const keys = tls && {
    cert: readLimited(tls.certFile),
    key: readLimited(tls.keyFile),
    ca: readTrusted(tls),
    minVersion: 'TLSv1.3' as const,
    ...(acceptsMoved ? { checkServerIdentity: identityCheck(readTrusted(tls).toString()) } : {}),
  }
  const http = new HttpAgent({ keepAlive: true, maxSockets: 16, maxFreeSockets: 4 })
  const https = new HttpsAgent({ keepAlive: true, maxSockets: 16, maxFreeSockets: 4, ...keys })
  return {
    request: outgoing => send(outgoing, http, https),
    close() {
      http.destroy()
      https.destroy()
    },
  }
}

/** A certificate that is trusted itself needs no name; one of an authority must name the host. */
function identityCheck(trusted: string) {
  const own = (trusted.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [])
    .map(text => new X509Certificate(text))
    .filter(({ ca }) => !ca)
  return (host: string, shown: PeerCertificate): Error | undefined =>
    own.some(({ raw }) => raw.equals(shown.raw)) ? undefined : checkServerIdentity(host, shown)
}

function send(outgoing: Outgoing, http: HttpAgent, https: HttpsAgent): Promise<Answer> {
  const { method, url, body, contentType, headers: own, timeoutMs, mostBytes, isReadOnly = method === 'GET' } = outgoing
  return new Promise((resolve, reject) => {
    const secure = url.startsWith('https:')
    const headers: Record<string, string> = { accept: '*/*', ...own }
    if (body) {
      headers['content-type'] = contentType ?? 'application/json'
      headers['content-length'] = String(body.length)
    }
    const options = { method, headers, agent: secure ? https : http }
    const request = (secure ? httpsRequest : httpRequest)(url, options)
    const timer = setTimeout(() => {
      fail(
        tryAgainError('peer-timeout', `${method} ${url} was not answered within ${timeoutMs} ms`, { url, timeoutMs }),
      )
    }, timeoutMs)
    let hasFailed = false
    const fail = (error: Error) => {
      hasFailed = true
      clearTimeout(timer)
      request.destroy()
      reject(
        error instanceof NexusError
          ? error
          : tryAgainError(
              'peer-unreachable',
              `${method} ${url}: ${error.message || (error as { code?: string }).code}`,
              { url },
              error,
            ),
      )
    }
    request.on('error', (error: NodeJS.ErrnoException) => {
      const isStale = request.reusedSocket && (error.code === 'ECONNRESET' || error.code === 'EPIPE')
      if (hasFailed || !isStale || !isReadOnly) return fail(error)
      clearTimeout(timer)
      resolve(send(outgoing, http, https))
    })
    request.on('response', response => {
      const chunks: Buffer[] = []
      let length = 0
      response.on('error', fail)
      response.on('data', (chunk: Buffer) => {
        length += chunk.length
        if (length > mostBytes)
          return fail(
            tryAgainError('peer-answer-too-long', `${url} answered more than ${mostBytes} bytes`, { url, mostBytes }),
          )
        chunks.push(chunk)
      })
      response.on('end', () => {
        clearTimeout(timer)
        if (!response.complete) return fail(new Error('the answer was cut off'))
        const retryAfter = response.headers['retry-after']
        resolve({
          status: response.statusCode ?? 0,
          bytes: new Uint8Array(Buffer.concat(chunks, length)),
          ...(retryAfter === undefined ? {} : { retryAfter }),
        })
      })
    })
    request.end(body)
  })
}

/** The JSON of an answer, or undefined when it has none. */
export function jsonOf(answer: Answer): unknown {
  try {
    return JSON.parse(Buffer.from(answer.bytes).toString('utf8'))
  } catch {
    return undefined
  }
}
