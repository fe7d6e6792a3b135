import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { Login } from '../store/approvers.ts'

export const MIN_PASSWORD = 12
const MINUTE_MS = 60_000
const IDLE_MS = 30 * MINUTE_MS
const LONGEST_MS = 12 * 60 * MINUTE_MS
const MAX_FAILURES = 5
const PAUSE_MS = 15 * MINUTE_MS

const stretch = (password: string, salt: string): Promise<Buffer> =>
  new Promise((resolve, reject) =>
    scrypt(password.normalize('NFKC'), salt, 32, { N: 2 ** 14, r: 8, p: 5 }, (error, key) =>
      error ? reject(error) : resolve(key),
    ),
  )

/** @throws NexusError `bad-password` */
export async function hashPassword(password: string): Promise<string> {
  if (password.length < MIN_PASSWORD)
    throw inputError('bad-password', `the password needs at least ${MIN_PASSWORD} characters`)
  const salt = randomBytes(16).toString('hex')
  return `${salt}:${(await stretch(password, salt)).toString('hex')}`
}

/** A login with a password needs its browser and a session. Sessions are in memory: after a restart, people sign in again. */
export function createSessions() {
  const sessions = new Map<number, { token: string; startedMs: number; seenMs: number }>()
  const attempts = new Map<number, { count: number; lastMs: number }>()

  function open({ number }: Login, at: string): string {
    const token = randomBytes(24).toString('base64url')
    sessions.set(number, { token, startedMs: Date.parse(at), seenMs: Date.parse(at) })
    return token
  }

  return {
    open,
    close: ({ number }: Login): void => void sessions.delete(number),

    /** Whether the session goes on, which this request then prolongs. */
    resume({ number, password }: Login, token: string, at: string): boolean {
      if (password === null) return true
      const session = sessions.get(number)
      const now = Date.parse(at)
      if (session?.token !== token || now - session.seenMs > IDLE_MS || now - session.startedMs > LONGEST_MS)
        return false
      session.seenMs = now
      return true
    },

    /** @returns a session's token @throws NexusError `wrong-password`, `throttled` */
    async signIn(login: Login, password: string, at: string): Promise<string> {
      const now = Date.parse(at)
      const earlier = attempts.get(login.number)
      const count = earlier && now - earlier.lastMs < PAUSE_MS ? earlier.count : 0
      if (count >= MAX_FAILURES)
        throw tryAgainError('throttled', `too many wrong passwords: wait ${PAUSE_MS / MINUTE_MS} minutes`)
      // Counted before the check, or parallel guesses would all pass.
      attempts.set(login.number, { count: count + 1, lastMs: now })
      const [salt = '', hash = ''] = (login.password ?? '').split(':')
      const [given, kept] = [await stretch(password, salt), Buffer.from(hash, 'hex')]
      if (given.length !== kept.length || !timingSafeEqual(given, kept))
        throw inputError(
          'wrong-password',
          'the password is wrong. If you forgot it, ask the administrator for a new link',
        )
      attempts.delete(login.number)
      return open(login, at)
    },
  }
}
export type Sessions = ReturnType<typeof createSessions>
