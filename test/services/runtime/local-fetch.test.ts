import { once } from 'node:events'
import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { localFetch } from '@nexus/runtime/http/local-fetch'
import { wordsOf } from '@nexus/runtime/rpc/failures'
import { expect } from 'chai'
import { http } from 'viem'

const JSON_TYPE = { 'content-type': 'application/json' }
const result = (value: string) => JSON.stringify({ jsonrpc: '2.0', id: 1, result: value })

const answers: Record<string, RequestListener> = {
  'a result with letters of several bytes': (_, reply) =>
    reply.writeHead(200, JSON_TYPE).end(result('é'.repeat(70_000))),
  'an error of the node': (_, reply) =>
    reply.writeHead(200, JSON_TYPE).end('{"jsonrpc":"2.0","id":1,"error":{"code":-32000,"message":"no"}}'),
  'too many requests': (_, reply) => reply.writeHead(429, { 'retry-after': '1' }).end('slow down'),
  'an empty failure': (_, reply) => reply.writeHead(502).end(),
  'a page': (_, reply) => reply.writeHead(200, { 'content-type': 'text/html' }).end('<p>'),
  'a redirect': ({ url }, reply) =>
    url === '/moved'
      ? reply.writeHead(200, JSON_TYPE).end(result('moved'))
      : reply.writeHead(307, { location: '/moved' }).end(),
  'an answer without end': (_, reply) => {
    const more = () => reply.write(Buffer.alloc(1 << 20, ' '))
    reply.on('drain', more)
    more()
  },
}

describe('a node on this machine', () => {
  let server: Server
  afterEach(() => {
    server.close()
    server.closeAllConnections()
  })

  async function serve(listener: RequestListener): Promise<string> {
    server = createServer(listener).listen(0, '127.0.0.1')
    await once(server, 'listening')
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  }
  const ask = (url: string, fetchFn: typeof fetch, timeout = 600_000) =>
    http(url, { fetchFn, retryCount: 0, timeout })({})
      .request({ method: 'eth_chainId' })
      .catch((error: Error) => `${error.name}: ${wordsOf(error).replace(/\d{8,}/g, 'many')}`)

  for (const [name, listener] of Object.entries(answers))
    it(`is understood as with fetch: ${name}`, async () => {
      const url = await serve(listener)
      expect(await ask(url, localFetch)).to.equal(await ask(url, fetch))
    })

  it('gives no result when its answer is cut off', async () => {
    const url = await serve((_, reply) => {
      reply.writeHead(200, { 'content-length': 1_000 }).write(result('0x1'), () => reply.destroy())
    })
    expect(await ask(url, localFetch)).to.equal('HttpRequestError: ECONNRESET')
  })

  it('is left when it stops in the middle of an answer', async () => {
    const url = await serve((_, reply) => reply.writeHead(200, JSON_TYPE).write('{'))
    expect(await ask(url, localFetch, 100)).to.equal('TimeoutError: no answer in time')
  })
})
