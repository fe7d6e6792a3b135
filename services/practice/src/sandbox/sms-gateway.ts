import { appendFileSync, mkdirSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'

const MAX_BYTES = 10_000

/**
 * A gateway for text messages that reaches no phone, on this machine only. `POST /messages` takes the fields `to` and `text`, as a form or as
 * JSON. What would arrive is in `phones.jsonl` of the folder. The last two digits of the number choose what happens. A second message with the
 * same `id`, if there is one, is not sent again.
 */
export async function serveSmsGateway(folder: string, port: number) {
  mkdirSync(folder, { recursive: true })
  const busy = new Set<string>()
  const sent = new Set<string>()
  /** The gateway's answer; null if it sends the message and the answer is lost. */
  function take({ to, text, id }: Message): { status: number; body: object } | null {
    const fault = to.slice(-2)
    const refused = { status: 'refused', error: 'no such number' }
    if (fault === '01') return { status: 400, body: refused }
    if (fault === '02') return { status: 200, body: refused }
    if (fault === '04' && !busy.has(to)) {
      busy.add(to)
      return { status: 429, body: { status: 'busy' } }
    }
    if (id !== '' && sent.has(id)) return { status: 200, body: { status: 'accepted' } }
    sent.add(id)
    appendFileSync(path.join(folder, 'phones.jsonl'), `${JSON.stringify({ to, text })}\n`, { mode: 0o600 })
    return fault === '03' ? null : { status: 200, body: { status: 'accepted' } }
  }
  const server = createServer(async (request, response) => {
    const isRight = request.method === 'POST' && request.url === '/messages'
    const message = isRight ? await messageOf(request).catch(() => null) : null
    const usage = { status: 'refused', error: 'POST /messages takes "to", a number with its country, and "text"' }
    const answer = message ? take(message) : { status: 400, body: usage }
    if (answer)
      response.writeHead(answer.status, { 'content-type': 'application/json' }).end(`${JSON.stringify(answer.body)}\n`)
    else response.destroy()
  })
  await new Promise<void>((resolve, reject) => server.once('error', reject).listen(port, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/messages`, // it listens on a port
    async close() {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}

interface Message {
  to: string
  text: string
  id: string
}

async function messageOf(request: IncomingMessage): Promise<Message | null> {
  let body = ''
  for await (const chunk of request) {
    body += chunk
    if (body.length > MAX_BYTES) return null
  }
  const isJson = `${request.headers['content-type']}`.startsWith('application/json')
  const fields = isJson ? JSON.parse(body) : Object.fromEntries(new URLSearchParams(body))
  const [to, text, id] = [`${fields?.to ?? ''}`, `${fields?.text ?? ''}`, `${fields?.id ?? ''}`]
  return /^\+?\d{8,15}$/.test(to) && text !== '' ? { to, text, id } : null
}
