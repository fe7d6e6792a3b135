/** Everybody's inbox, behind webhooks, and an outside monitor of the node's heartbeat. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'

export interface Duty {
  id: string
  kind: string
  task: string
  /** Unix seconds. */
  deadline: number | null
  generation?: number
  action: { input: Record<string, string> }
}

export interface Letter {
  to: string
  atMs: number
  /** An alarm's code, or the watcher's kind of message. */
  kind: string
  subject: string
  message: string
  state?: 'began' | 'ended'
  remedy?: string
  duty?: Duty
  /** A person has acted on it, or will. */
  isTaken?: boolean
}

/** Who gets the node's alarms. */
export const ON_CALL = 'on-call'

/** The kind of its duty, or else its own. */
export const topicOf = ({ duty, kind }: Letter): string => duty?.kind ?? kind

export async function openPost(nowMs: () => number, onLetter: (letter: Letter) => void) {
  const post = { letters: [] as Letter[], lastHeartbeatMs: 0 }
  function deliver(to: string, alert: Omit<Letter, 'to' | 'atMs'>): void {
    const letter = { ...alert, to, atMs: nowMs() }
    if (letter.kind === 'heartbeat') return
    post.letters.push(letter)
    onLetter(letter)
  }
  const server = createServer(async (request, response) => {
    const [to, body] = [`${request.url}`.slice(1), await text(request).catch(() => '')] // its sender may be killed
    if (to === 'heartbeat') post.lastHeartbeatMs = nowMs()
    else for (const alert of body ? JSON.parse(body).alerts : []) deliver(to, alert)
    response.end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo // it listens on a port
  return Object.assign(post, {
    deliver,
    urlOf: (who: string) => `http://127.0.0.1:${port}/${who}`,
    close: () => server.close().closeAllConnections(),
  })
}
