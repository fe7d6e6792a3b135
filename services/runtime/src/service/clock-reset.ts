/** A service plans its retries by the machine's clock. When a clock that was ahead is corrected, they must not wait for the wrong time. */
import { type Clock, systemClock } from './clock.ts'
import { type Running, runUntilStopped } from './lifecycle.ts'
import { createLog, type Log } from './log.ts'

/** NTP steps a healthy clock by less. */
const MAX_STEP_MS = 60_000
const CHECK_MS = 2_000

/**
 * Starts a service again, within its process, when the clock is set back. That ends the waits in its memory.
 * The owner of each stored time corrects it at the start.
 */
export async function restartOnClockReset<T extends Running>(
  start: () => Promise<T>,
  { clock, uptimeMs, log }: { clock: Clock; uptimeMs(): number; log: Log },
): Promise<T> {
  const readOffset = () => clock.nowMs() - uptimeMs()
  let offsetMs = readOffset()
  const stopping = new AbortController()
  const failure = Promise.withResolvers<never>()
  failure.promise.catch(() => {}) // whoever runs the service awaits it
  async function launch(): Promise<T> {
    const started = await start()
    started.failed?.catch(failure.reject)
    return started
  }
  let service = await launch()
  async function watch(): Promise<void> {
    for (;;) {
      await clock.sleep(CHECK_MS, stopping.signal)
      if (stopping.signal.aborted) return
      const byMs = Math.round(offsetMs - readOffset())
      offsetMs = readOffset()
      if (byMs <= MAX_STEP_MS) continue
      log.warn({ byMs }, 'the clock was set back: the service starts again')
      await service.stop()
      service = await launch()
    }
  }
  const watching = watch().catch(failure.reject)
  return {
    ...service,
    failed: failure.promise,
    async stop() {
      stopping.abort()
      await watching
      await service.stop()
    },
  }
}

/** As `runUntilStopped`, with that restart. */
export const runService: typeof runUntilStopped = (start, onServing) =>
  runUntilStopped(
    () =>
      restartOnClockReset(start, { clock: systemClock, uptimeMs: () => performance.now(), log: createLog('clock') }),
    onServing,
  )
