import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'

const CALLS_PER_SECOND = 25
const BURST = 50
const MAX_BLOCKS = 10_000

interface Call {
  id: number
  method: string
  params?: [{ fromBlock: string; toBlock: string }]
}

export const post = async (url: string, body: string) =>
  (await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body })).text()

/** Serves POST requests on loopback, also to pages. */
export async function serve(answer: (body: string, path: string) => Promise<string>) {
  const server = createServer(async (request, response) => {
    response.setHeader('access-control-allow-origin', '*').setHeader('access-control-allow-headers', '*')
    if (request.method !== 'POST') return void response.end()
    await text(request)
      .then(body => answer(body, `${request.url}`))
      .then(
        body => response.setHeader('content-type', 'application/json').end(body),
        () => response.writeHead(502).end(),
      )
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    stop() {
      server.closeAllConnections()
      server.close()
    },
  }
}

/** A provider with limits. It counts each call of a batch, each refused one, and each query to `/subgraph`. */
export async function startLimitedEndpoint(rpcUrl: string, subgraphUrl: () => string) {
  let calls: string[] = []
  let answers: string[] = []
  let refused = 0
  let minRefused = 0
  let allowance = { calls: BURST, atMs: Date.now() }

  async function answerCall(call: Call): Promise<string> {
    const refuse = (code: number, message: string) =>
      JSON.stringify({ jsonrpc: '2.0', id: call.id, error: { code, message } })
    calls.push(call.method)
    const earned = ((Date.now() - allowance.atMs) * CALLS_PER_SECOND) / 1_000
    allowance = { calls: Math.min(BURST, allowance.calls + earned), atMs: Date.now() }
    if (allowance.calls < 1 || refused < minRefused) {
      refused++
      return refuse(429, 'Too Many Requests')
    }
    allowance.calls--
    const range = call.method === 'eth_getLogs' && call.params?.[0]
    // It does not tell its limit, so the client must find it.
    if (range && Number(range.toBlock) - Number(range.fromBlock) >= MAX_BLOCKS) return refuse(-32600, 'too many blocks')
    return post(rpcUrl, JSON.stringify(call))
  }

  async function answer(body: string, path: string): Promise<string> {
    if (path === '/subgraph') {
      calls.push('subgraph')
      return post(subgraphUrl(), body)
    }
    const asked: Call | Call[] = JSON.parse(body)
    return Array.isArray(asked) ? `[${await Promise.all(asked.map(answerCall))}]` : answerCall(asked)
  }

  const server = await serve(async (body, path) => {
    const answered = await answer(body, path)
    answers.push(answered)
    return answered
  })
  return {
    ...server,
    refuseNext(count: number) {
      minRefused = refused + count
    },
    async measure(work: () => Promise<unknown>) {
      calls = []
      answers = []
      refused = 0
      minRefused = 0
      allowance = { calls: BURST, atMs: Date.now() }
      await work()
      const kB = (sizeOf: (body: string) => number) => Math.round(answers.reduce((n, one) => n + sizeOf(one), 0) / 1e3)
      return { calls: [...calls], refused, kB: kB(Buffer.byteLength), gzippedKB: kB(body => gzipSync(body).length) }
    },
  }
}
