import type { Clock } from '@nexus/runtime/service/clock'
import { latinDigits } from '../../formats/letters.ts'
import type { Dialogue } from './screens.ts'

/** Networks end a session after about three minutes. */
const SESSION_MS = 600_000
const MAX_SESSIONS = 10_000

export interface UssdRequest {
  sessionId: string
  phone: string
  /** All that she has typed in this session, joined by `*`. */
  text: string
}

interface Session {
  dialogue: Dialogue<string>
  startedAtMs: number
  text: string
  reply: Promise<string>
}

/**
 * INV-PREM-5: only new input moves a dialogue on, and a repeated request gets the last screen again. An unknown session starts at the
 * first screen whatever its text, so a shortcut or a request from before a restart confirms nothing.
 */
export function createSessions(clock: Clock, begin: (request: UssdRequest) => Dialogue<string>) {
  const sessions = new Map<string, Session>()

  async function advance(dialogue: Dialogue<string>, input: string): Promise<string> {
    const { done, value } = await dialogue.next(input)
    return `${done ? 'END' : 'CON'} ${value}`
  }

  return (request: UssdRequest): Promise<string> => {
    const { sessionId, phone, text } = request
    for (const [oldest, { startedAtMs }] of sessions) {
      if (sessions.size < MAX_SESSIONS && clock.nowMs() - startedAtMs < SESSION_MS) break
      sessions.delete(oldest)
    }
    const key = `${phone} ${sessionId}`
    const session = sessions.get(key)
    if (!session) {
      const dialogue = begin(request)
      const reply = advance(dialogue, '')
      sessions.set(key, { dialogue, startedAtMs: clock.nowMs(), text, reply })
      return reply
    }
    const before = session.text && `${session.text}*`
    if (text !== session.text && text.startsWith(before)) {
      const input = latinDigits(text.slice(before.length)).trim()
      session.text = text
      session.reply = session.reply.then(last => (last.startsWith('END') ? last : advance(session.dialogue, input)))
    }
    return session.reply
  }
}
