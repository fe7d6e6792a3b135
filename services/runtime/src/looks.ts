import type { Clock } from './clock.ts'
import type { ChainConfig } from './config.ts'
import { errorFields } from './log.ts'

/** When a service looks at the chain. Each look costs requests at a provider, so it looks often only while something is under way. */
export interface Looks {
  /** Runs a look, and keeps whether it succeeded. */
  look<T>(work: () => Promise<T>): Promise<T>
  /** When one succeeded last, in unix milliseconds; 0 before. */
  lastAtMs(): number
  /** Why the last one failed; undefined if it did not. */
  failure(): string | undefined
  /** Whether the service knows the chain as it is, as far as it needs to. */
  isCurrent(): boolean
  /**
   * Milliseconds until the next look: few while something is new, and more and more as it grows old.
   * @param sinceMs when the newest thing began that waits for the chain, in unix milliseconds; left out if nothing does
   */
  pauseMs(sinceMs?: number): number
}

/** Without `idleMs`, a service that polls every 2 s while it is busy rests for a minute. */
const IDLE_POLLS = 30
/** Data that are 20 s old can wait for another second. */
const PATIENCE = 20

export const idleMsOf = ({ pollMs, idleMs = IDLE_POLLS * pollMs }: Pick<ChainConfig, 'pollMs' | 'idleMs'>): number =>
  Math.max(pollMs, idleMs)

export function createLooks(config: Pick<ChainConfig, 'pollMs' | 'idleMs'>, clock: Clock): Looks {
  const { pollMs } = config
  const idleMs = idleMsOf(config)
  let lastAtMs = 0
  let failure: string | undefined
  return {
    async look(work) {
      try {
        const result = await work()
        lastAtMs = clock.nowMs()
        failure = undefined
        return result
      } catch (error) {
        failure = errorFields(error).error
        throw error
      }
    },
    lastAtMs: () => lastAtMs,
    failure: () => failure,
    isCurrent() {
      const mostMs = Math.max(10_000, pollMs * 5) + (failure === undefined ? idleMs : 0)
      return lastAtMs > 0 && clock.nowMs() - lastAtMs < mostMs
    },
    pauseMs: sinceMs =>
      sinceMs === undefined ? idleMs : Math.min(idleMs, Math.max(pollMs, (clock.nowMs() - sinceMs) / PATIENCE)),
  }
}
