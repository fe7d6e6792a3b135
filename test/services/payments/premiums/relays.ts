/** Servers between the seller and its provider or chain, whose faults a test chooses. */
import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { localRpc } from '@nexus/practice/local/rpc'
import { httpTransport } from '@nexus/runtime/http/transport'
import { openSimulated } from '@nexus/runtime/localchain/simulated'
import { type Hex, keccak256 } from 'viem'
import type { RecordsWorld } from '../../cli/records.ts'

/** Null breaks the connection. */
export type Reply = { status: number; body: string } | null

async function serve(handle: (request: IncomingMessage, body: string) => Promise<Reply>) {
  const server = createServer(async (request, response) => {
    const reply = await text(request)
      .then(body => handle(request, body))
      .catch(() => null)
    if (reply) response.writeHead(reply.status, { 'content-type': 'application/json' }).end(reply.body)
    else response.destroy()
  })
  server.keepAliveTimeout = 0 // a busy process would close a connection that it has just used again
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    async close() {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}

type Meddle = (route: string, forward: () => Promise<Reply>) => Promise<Reply>

export async function servePawaPayRelay(target: string) {
  const transport = httpTransport()
  const faults: { meddle?: Meddle | undefined } = {}
  const { url, close } = await serve(({ method, url: path, headers }, body) => {
    const forward = () =>
      transport
        .request({
          method: method === 'POST' ? 'POST' : 'GET',
          url: `${target}${path}`,
          headers: headers.authorization ? { authorization: headers.authorization } : {},
          ...(body && { body: Buffer.from(body) }),
          timeoutMs: 60_000,
          mostBytes: 1_000_000,
        })
        .then(
          ({ status, bytes }) => ({ status, body: Buffer.from(bytes).toString() }),
          () => null,
        )
    return faults.meddle ? faults.meddle(`${method} ${path}`, forward) : forward()
  })
  return { url, faults, close: () => close().then(() => transport.close()) }
}

/** A copy of a world's chain that can reorganise. The seller uses `url`, whose faults `rpc` does not have. */
export async function forkChain(world: RecordsWorld) {
  const blockNumber = Number(await world.rpc.client.getBlockNumber())
  const chain = await openSimulated({ chainId: world.manifest.chainId, forking: { url: world.chain.url, blockNumber } })
  /** Every transaction that the seller has handed over. */
  const signed = new Set<Hex>()
  /** The seller's requests. A call is named by its selector. */
  const requests: string[] = []
  const faults: {
    finalized?: number | undefined
    /** Whether the node takes a transaction and then forgets it. */
    drops?: (() => Promise<boolean> | boolean) | undefined
    afterSending?: (() => Promise<void>) | undefined
  } = {}

  async function answer(isSeller: boolean, method: string, params: unknown[]): Promise<unknown> {
    if (isSeller) requests.push(method === 'eth_call' ? (params[0] as { data: Hex }).data.slice(0, 10) : method) // as it takes it
    if (isSeller && params[0] === 'finalized' && faults.finalized !== undefined)
      return chain.request(method, `0x${faults.finalized.toString(16)}`, false)
    if (!isSeller || method !== 'eth_sendRawTransaction') return chain.request(method, ...params)
    const raw = params[0] as Hex // as the method takes it
    signed.add(raw)
    if (await faults.drops?.()) return keccak256(raw)
    const hash = await chain.request(method, raw)
    await faults.afterSending?.()
    return hash
  }
  let open = 0
  const { url, close } = await serve(async (request, body) => {
    const one = ({ id, method, params = [] }: { id: number; method: string; params?: unknown[] }) =>
      answer(request.url !== '/direct', method, params).then(
        result => ({ jsonrpc: '2.0', id, result }),
        ({ code = -32_000, message, data }) => ({
          jsonrpc: '2.0',
          id,
          error: { code: data ? 3 : code, message, data },
        }),
      )
    const asked = JSON.parse(body)
    open++
    return {
      status: 200,
      body: JSON.stringify(
        await (Array.isArray(asked) ? Promise.all(asked.map(one)) : one(asked)).finally(() => open--),
      ),
    }
  })
  return {
    url,
    rpc: localRpc(`${url}/direct`),
    request: chain.request,
    signed,
    requests,
    isIdle: () => open === 0,
    faults,
    close: () => close().then(() => chain.close()),
  }
}
export type Fork = Awaited<ReturnType<typeof forkChain>>
