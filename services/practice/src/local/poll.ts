import { AsyncLocalStorage } from 'node:async_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import { tryAgainError } from '@nexus/kit/errors'

export interface PollOptions {
  what: string
  withinMs: number
  /** After five seconds the pause grows, to half a second at most. */
  everyMs?: number
  /** After this long, `waitingFor` is told. */
  patienceMs?: number
}

/** Whoever shows the work to a person hears what it waits for, when that takes long. */
export const waitingFor = new AsyncLocalStorage<(what: string) => void>()

/**
 * Asks until there is an answer. @throws NexusError `timed-out` (75) naming what was waited for and the last error, when
 * there is none in time.
 */
export async function until<T>(
  ask: () => Promise<T | undefined>,
  { what, withinMs, everyMs = 50, patienceMs = 10_000 }: PollOptions,
): Promise<T> {
  const began = performance.now()
  let isTold = false
  let lastError: unknown
  for (;;) {
    try {
      const answer = await ask()
      if (answer !== undefined) return answer
    } catch (error) {
      lastError = error
    }
    const waitedMs = performance.now() - began
    if (waitedMs >= patienceMs && !isTold) waitingFor.getStore()?.(what)
    isTold ||= waitedMs >= patienceMs
    if (waitedMs > withinMs) {
      const reason = lastError instanceof Error ? `: ${lastError.message}` : ''
      throw tryAgainError(
        'timed-out',
        `waited ${withinMs / 1000} s for ${what}${reason}`,
        { what, withinMs },
        lastError,
      )
    }
    await sleep(Math.max(everyMs, Math.min((waitedMs - 5_000) / 10, 500)))
  }
}
