/** A service for shared-reads.test.ts. It makes the requests that are posted to it, in a round or in a step of a loop. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { localFetch } from '../../../../services/runtime/src/http/local-fetch.ts'
import { joinRound, shareReads } from '../../../../services/runtime/src/node/shared-reads.ts'
import { silentLog as log } from '../../../../services/runtime/src/service/log.ts'
import { startLoop } from '../../../../services/runtime/src/service/loop.ts'

export interface Order {
  url: string
  calls: [method: string, params: unknown[]][]
  tickMs: number
  lateMs?: number
  /** A loop begins to rest 25 s before the tick. Its rest ends by itself, or by a wake. */
  loop?: 'rested' | 'woken'
}

const senders = new Map<string, ReturnType<typeof shareReads>>()

async function read({ url, calls }: Order): Promise<unknown[]> {
  const post = async (method: string) => (await localFetch(url, { method: 'POST', body: method })).json()
  const send = senders.get(url) ?? shareReads(url, post)
  senders.set(url, send)
  const results: unknown[] = []
  for (const call of calls) results.push(await send(...call).catch(() => 'failed'))
  return results
}

function readInLoop(order: Order): Promise<unknown[]> {
  const { promise, resolve } = Promise.withResolvers<unknown[]>()
  let [nowMs, steps] = [order.tickMs - 25_000, 0]
  async function sleep(ms: number): Promise<void> {
    nowMs += ms
    if (order.loop === 'woken') loop.wake()
  }
  async function step(): Promise<undefined> {
    if (++steps === 1) return
    resolve(await read(order))
    void loop.stop()
  }
  const deps = { clock: { nowMs: () => nowMs, sleep }, random: Math.random, log }
  const loop = startLoop(deps, { name: 'poll', idleMs: 60_000, sharedPollMs: 60_000, step })
  return promise
}

const server = createServer(async (request, response) => {
  const order = (await json(request)) as Order
  const nowMs = () => order.tickMs + (order.lateMs ?? 0)
  response.end(
    JSON.stringify(await (order.loop ? readInLoop(order) : joinRound(order.tickMs, nowMs, () => read(order)))),
  )
})
await once(server.listen(Number(process.argv[2]), '127.0.0.1'), 'listening')
process.once('SIGTERM', () => server.close())
