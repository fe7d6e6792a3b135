import type { Log } from './log.ts'
import { errorFields } from './log.ts'

/** Things to stop, in reverse order of their start. */
export interface Lifecycle {
  add(name: string, stop: () => void | Promise<void>): void
  stop(): Promise<void>
  /** Aborted before the first part is stopped. */
  readonly signal?: AbortSignal
}

export function createLifecycle(log: Log): Lifecycle {
  const parts: { name: string; stop: () => void | Promise<void> }[] = []
  let stopped: Promise<void> | undefined
  const stopping = new AbortController()
  const stopAll = async () => {
    stopping.abort()
    for (let part = parts.pop(); part; part = parts.pop()) {
      try {
        await part.stop()
      } catch (error) {
        log.error({ part: part.name, ...errorFields(error) }, 'did not stop cleanly')
      }
    }
  }
  return {
    add: (name, stop) => parts.push({ name, stop }),
    stop: () => (stopped ??= stopAll()),
    signal: stopping.signal,
  }
}

/** Resolves at the first SIGINT or SIGTERM. */
export const terminationSignal = (): Promise<NodeJS.Signals> =>
  new Promise(resolve => {
    process.once('SIGINT', resolve)
    process.once('SIGTERM', resolve)
  })

export interface Running {
  stop(): Promise<void>
  /** Rejects if the service cannot go on. */
  failed?: Promise<never>
}

/** Runs a service until the process is told to stop. `onServing` learns where it listens. */
export async function runUntilStopped<T extends Running>(
  start: () => Promise<T>,
  onServing: (serving: Omit<T, keyof Running>) => void,
): Promise<void> {
  const stopped = terminationSignal()
  const { stop, failed, ...serving } = await start()
  try {
    onServing(serving)
    await Promise.race([stopped, failed ?? stopped])
  } finally {
    await stop()
  }
}
