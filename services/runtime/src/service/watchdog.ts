import { AsyncLocalStorage, createHook } from 'node:async_hooks'

/** Finds steps of loops that wait for something that never comes. */
export interface Watchdog {
  watch<T>(loop: string, step: () => Promise<T>): Promise<T>
  /** Call it once a minute. Minutes are counted, not read from a clock, so a suspended machine hangs nothing. */
  tick(): void
  /** The names of the loops that hang; empty while the service is alive. */
  hung(): string[]
}

interface Step {
  loop: string
  minutes: number
  idleMinutes: number
}

/** Every request and pause within a step has a much shorter limit. */
export const MAX_IDLE_MINUTES = 30
/** Tracing slows every promise down, so it is on only while a step takes this long. */
const TRACE_AFTER_MINUTES = 5

/**
 * A step may take any time while it is active, that is, while it starts requests, timers or promises. So a long download is alive,
 * and so is a step that retries a chain that is down.
 */
export function createWatchdog(): Watchdog {
  const current = new AsyncLocalStorage<Step>()
  const running = new Set<Step>()
  const tracing = createHook({
    init() {
      const step = current.getStore()
      if (step) step.idleMinutes = 0
    },
  })
  const olderThan = (minutes: number) => [...running].filter(step => step.minutes >= minutes)
  return {
    async watch(loop, work) {
      const step = { loop, minutes: 0, idleMinutes: 0 }
      running.add(step)
      try {
        return await current.run(step, work)
      } finally {
        running.delete(step)
      }
    },
    tick() {
      for (const step of running) {
        step.minutes++
        step.idleMinutes++
      }
      if (olderThan(TRACE_AFTER_MINUTES).length > 0) tracing.enable()
      else tracing.disable()
    },
    hung() {
      const long = olderThan(MAX_IDLE_MINUTES)
      // An idle step may be queued behind a long one that is active.
      return long.every(step => step.idleMinutes >= MAX_IDLE_MINUTES) ? long.map(step => step.loop) : []
    },
  }
}

/** ASCII's enquiry, with which a parent asks on stdin whether its child is alive. */
export const PING = '\x05'

/** One for the process, as with alarms. */
export const watchdog = createWatchdog()
setInterval(watchdog.tick, 60_000).unref()
