import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo, Server } from 'node:net'
import { text } from 'node:stream/consumers'
import type { NexusEvent } from '@nexus/payout/subscriptions/event'
import { Webhook } from 'standardwebhooks'

export const secret = `whsec_${Buffer.alloc(32, 'subscriber').toString('base64')}`

export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return (server.address() as AddressInfo).port // it listens on a port
}

/** A subscriber's server. The Standard Webhooks library verifies each request. */
export async function startReceiver() {
  const requests: { path: string; status: number; id: string; event: NexusEvent }[] = []
  const server = createServer(async (request, response) => {
    const headers = request.headers as Record<string, string> // none is repeated
    const event = new Webhook(secret).verify(await text(request), headers) as NexusEvent // the tests check its fields
    const path = `${request.url}`
    const status = receiver.answer(path, event)
    requests.push({ path, status, id: `${headers['webhook-id']}`, event })
    response.writeHead(status, { location: '/redirected' }).end()
  })
  const receiver = {
    url: `http://127.0.0.1:${await listen(server)}`,
    requests,
    answer: (_path: string, _event: NexusEvent): number => 200,
    taken: (path: string) => requests.filter(one => one.path === path && one.status === 200).map(one => one.event),
    stop: () => void server.close(),
  }
  return receiver
}
export type Receiver = Awaited<ReturnType<typeof startReceiver>>
