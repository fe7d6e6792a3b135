import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { buffer } from 'node:stream/consumers'
import type { BucketConfig } from '@nexus/evidence/relayer/publish/config'
import { openS3PackStore, type S3StoreConfig } from '@nexus/evidence/relayer/s3/store'
import { silentLog } from '@nexus/runtime/service/log'
import { memoryState } from './parts.ts'

const etagOf = (bytes: Uint8Array) => `"${createHash('md5').update(bytes).digest('hex')}"`
export const s3Error = (status: number, code: string) => (response: ServerResponse) =>
  void response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`)

/** The four S3 calls that a relayer makes, with faults to order. test/deep runs the same code against SeaweedFS. */
export async function startS3Sandbox(folder: string) {
  const credentialsFile = path.join(folder, 's3.json')
  const useKey = (AccessKeyId: string) =>
    writeFileSync(credentialsFile, JSON.stringify({ AccessKeyId, SecretAccessKey: 'a-secret' }), { mode: 0o600 })
  useKey('first')
  const sandbox = {
    objects: new Map<string, Uint8Array>(),
    /** Such as `PUT own/0x….zip`, or `LIST`. */
    requests: [] as string[],
    key: 'first',
    /** The host's name includes the bucket, so the whole path is the key. */
    isVirtualHosted: false,
    /** How many truncated pages without keys come before each page with keys. */
    emptyPages: 0,
    fault: (_request: string): ((response: ServerResponse) => void) | undefined => undefined,
  }
  const { objects } = sandbox

  function listing(query: URLSearchParams): string {
    const token = query.get('continuation-token')
    const [skipped, after] = token ? JSON.parse(atob(token)) : [0, query.get('start-after') ?? '']
    if (skipped < sandbox.emptyPages) {
      const next = `<NextContinuationToken>${btoa(JSON.stringify([skipped + 1, after]))}</NextContinuationToken>`
      return `<ListBucketResult><IsTruncated>true</IsTruncated>${next}</ListBucketResult>`
    }
    const keys = [...objects.keys()].filter(key => key.startsWith(query.get('prefix') ?? '') && key > after).sort()
    const entries = keys.slice(0, 1_000).map(key => {
      const bytes = objects.get(key) ?? new Uint8Array()
      const etag = etagOf(bytes).replaceAll('"', '&quot;')
      return `<Contents><Key>${key.replaceAll('&', '&amp;')}</Key><ETag>${etag}</ETag><Size>${bytes.length}</Size></Contents>`
    })
    return `<ListBucketResult><IsTruncated>${keys.length > 1_000}</IsTruncated>${entries.join('')}</ListBucketResult>`
  }

  async function answer(request: IncomingMessage, response: ServerResponse) {
    const { pathname, searchParams } = new URL(`${request.url}`, 'http://localhost')
    const key = pathname.slice(sandbox.isVirtualHosted ? 1 : '/evidence/'.length)
    const body = new Uint8Array(await buffer(request))
    const name = searchParams.has('list-type') && key === '' ? 'LIST' : `${request.method} ${key}`
    sandbox.requests.push(name)
    const fault = sandbox.fault(name)
    if (fault) return fault(response)
    if (!request.headers.authorization?.includes(`Credential=${sandbox.key}/`))
      return s3Error(403, 'InvalidAccessKeyId')(response)
    if (pathname === '/' && !sandbox.isVirtualHosted) return response.end('<ListAllMyBucketsResult/>')
    if (name === 'LIST') return response.end(listing(searchParams))
    if (request.method === 'PUT') objects.set(key, body)
    if (request.method === 'DELETE') objects.delete(key)
    if (request.method === 'DELETE') return response.writeHead(204).end()
    const bytes = objects.get(key)
    if (!bytes) return s3Error(404, 'NoSuchKey')(response)
    return response.writeHead(200, { etag: etagOf(bytes) }).end(request.method === 'GET' ? bytes : '')
  }

  const server = createServer(answer)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo // it listens on a port
  return Object.assign(sandbox, {
    useKey,
    bucket: (prefix: string): BucketConfig => ({
      url: `http://127.0.0.1:${port}/evidence/${prefix}`,
      region: 'us-east-1',
      credentialsFile,
    }),
    close: () => server.close().closeAllConnections(),
  })
}

/** A relayer's database and a clock that the test moves. Each `open` is a start of that relayer. */
export function s3Relayer(storeDir: string, owner = 'one relayer') {
  const { store: database, state } = memoryState()
  let nowMs = 1_000
  const clock = { nowMs: () => nowMs }
  const events: string[] = []
  return {
    database,
    state,
    clock,
    events,
    wait(ms: number) {
      nowMs += ms
    },
    open: (packs: S3StoreConfig['packs']) =>
      openS3PackStore(
        {
          clock,
          log: silentLog,
          database,
          state,
          owner,
          onWork() {},
          onDoubt: () => events.push('doubt'),
          onUp: () => events.push('up'),
        },
        { storeDir, packs },
      ),
  }
}
