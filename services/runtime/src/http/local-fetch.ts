import { once } from 'node:events'
import { Agent, type IncomingMessage, request } from 'node:http'

const ON_THIS_MACHINE = /^http:\/\/(127\.0\.0\.1|localhost)(:\d+)?(\/|$)/
/** Servers close a connection that rests for 5 s, and a busy process may not have noticed yet. So none is used for that long. */
const CONNECTION_MS = 2_000
/** More than viem accepts: it then says that the answer is too large. */
const MAX_BYTES = 16 * 1024 * 1024

let connections: { agent: Agent; untilMs: number } | undefined

function currentAgent(): Agent {
  const now = performance.now()
  if (!connections || now > connections.untilMs)
    connections = { agent: new Agent({ keepAlive: true, timeout: CONNECTION_MS }), untilMs: now + CONNECTION_MS }
  return connections.agent
}

async function textOf(answer: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of answer) {
    chunks.push(chunk)
    bytes += chunk.length
    if (bytes > MAX_BYTES) break
  }
  return Buffer.concat(chunks).toString('utf8')
}

/**
 * `fetch` for JSON-RPC and other short texts. A server on this machine is asked through `node:http`, which takes far less processor time.
 * Its answer has a status, headers, `text()` and `json()`, but no stream. Other servers, and redirects, are left to `fetch`.
 */
export async function localFetch(url: string | URL | Request, init: RequestInit = {}): Promise<Response> {
  if (!ON_THIS_MACHINE.test(`${url}`)) return fetch(url, init)
  const { method, headers: sent, body, signal } = init
  const outgoing = request(`${url}`, {
    ...{ method, headers: sent as Record<string, string>, agent: currentAgent() },
    signal: signal ?? undefined,
  })
  outgoing.end(body ?? undefined)
  try {
    const [answer] = (await once(outgoing, 'response')) as [IncomingMessage]
    outgoing.on('error', () => {}) // the answer reports it
    const text = await textOf(answer)
    const { statusCode: status = 0, statusMessage: statusText, headers } = answer
    if (status >= 300 && status < 400) return await fetch(url, init)
    return {
      ...{ status, statusText, ok: status < 300, body: null },
      headers: { get: (name: string) => headers[name.toLowerCase()] ?? null },
      text: async () => text,
      json: async () => JSON.parse(text),
    } as unknown as Response
  } catch (error) {
    throw signal?.aborted ? signal.reason : error
  }
}
