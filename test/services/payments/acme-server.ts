/** The API of Acme, the made-up provider of docs/how-to/adding.md. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'

export const [AMINA, BARAKA, NOBODY] = ['+254712345650', '+254712345651', '+254712345652']

/** It loses its first reply to each transfer. */
export async function serveAcme() {
  const shillings = new Map([
    [AMINA, 800],
    [BARAKA, 20],
  ])
  const transfers = new Map<string, Record<string, string>>()
  const server = createServer(async (request, response) => {
    const [, till, id = ''] = request.url?.split('/') ?? []
    if (till !== '7' || request.headers.authorization !== 'Bearer key') return response.writeHead(403).end()
    if (request.method === 'GET') return response.end(JSON.stringify(transfers.get(id) ?? { status: 'unknown' }))
    const { from, to, refunds, amount } = JSON.parse(await text(request))
    if (transfers.has(id)) return response.writeHead(202).end()
    const phone = from ?? to ?? transfers.get(refunds)?.['phone']
    const left = (shillings.get(phone) ?? 0) + (from ? -amount : +amount)
    const reason = !shillings.has(phone) ? 'E14' : left < 0 ? 'E51' : ''
    if (!reason) shillings.set(phone, left)
    transfers.set(id, { status: reason ? 'refused' : 'paid', phone, amount, reason, receipt: `R${transfers.size}` })
    return response.writeHead(504).end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { shillings, server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` }
}
